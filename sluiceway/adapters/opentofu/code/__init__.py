"""Reads the code of a root module without running the tool.

- Syntax: ``lexer``, ``hcl``, ``json_syntax`` and ``modules``.
- Settings of a stack: ``variables``, ``file_options``, ``backends`` and ``shared_states``.
- The seal: ``configuration``, ``digests`` and ``possible_strings``.
- Secrets in error messages: ``locations`` and ``sensitivity``.
- ``sluiceway check`` and scans: ``checks``, ``outside_inputs``, ``sources`` and ``evaluator``.
- ``sluiceway init``: ``proposals``, which uses ``embedded``, ``remote_states``, ``settings_files``
  and ``terragrunt``, and ``suggestions`` and ``versions``.
"""
