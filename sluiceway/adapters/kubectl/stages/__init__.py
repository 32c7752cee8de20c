"""Sets that bring what their own objects need, and so go out in several applies (decision 0132)."""
