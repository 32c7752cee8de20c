"""What merging a pull request would deploy, in one comment.

``preview`` is the job with the tools and ``comment`` the job with the token; ``handover`` is all that they share.
"""
