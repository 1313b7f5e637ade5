"""The entry of the preload for Python. Every version of Python must be able to parse this file."""

import os
import sys

_folder = os.path.dirname(os.path.abspath(__file__))
# Python 2 empties a module that nothing refers to.
_module = sys.modules.pop(__name__)

try:
    if (
        os.environ.get("DSDEBUG_GATE")
        and sys.version_info >= (3, 10)
        and sys.implementation.name == "cpython"
        and "_dsdebug_preload" not in sys.modules
    ):
        import _dsdebug_preload

        _dsdebug_preload.start(os.environ["DSDEBUG_GATE"])
except Exception:
    pass  # The program runs unwatched.

sys.path[:] = [_entry for _entry in sys.path if os.path.abspath(_entry) != _folder]
# The one that this file hides. If there is none, `site` expects the ImportError.
__import__("sitecustomize")
