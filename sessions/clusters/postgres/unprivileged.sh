# Runs a command, as the user nobody if we are root, since PostgreSQL refuses to run as root.
[ "$(id -u)" = 0 ] && exec setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups "$@"
exec "$@"
