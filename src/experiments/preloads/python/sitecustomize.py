"""The entry of the preload for Python. Every version of Python must be able to parse this file."""

import os
import sys

_folder = os.path.dirname(os.path.abspath(__file__))
# Python 2 empties a module that nothing refers to.
_module = sys.modules.pop(__name__)

try:
    import _dsdebug_start

    _dsdebug_start.start(os.environ.get("PYTHONPATH", ""))
except Exception:
    pass  # The program runs unwatched.

sys.path[:] = [_entry for _entry in sys.path if os.path.abspath(_entry) != _folder]
# The one that this file hides. If there is none, `site` expects the ImportError.
__import__("sitecustomize")
