"""How this process was started."""

import os
import sys

STARTED = {
    "argv": ["python", *sys.orig_argv[1:]],
    "setting": os.environ.get("PYTHONPATH", ""),
    "folder": os.getcwd(),
    "interpreter": sys.executable,
    "variables": [list(pair) for pair in os.environ.items()],
}
