"""How this process was started."""

import os
import sys

STARTED = {
    "argv": ["python", *sys.orig_argv[1:]],
    "folder": os.getcwd(),
    "interpreter": sys.executable,
    "variables": [list(pair) for pair in os.environ.items()],
}
