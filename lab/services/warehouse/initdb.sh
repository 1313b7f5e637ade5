# Makes the database in /srv/pg. A write to the stock costs as many seconds as the table `tuning` says.
set -e
initdb -D /srv/pg -E UTF8 --no-locale --no-sync --auth=trust
echo 'host all all samenet trust' >> /srv/pg/pg_hba.conf
printf '%s\n' "listen_addresses='*'" "unix_socket_directories='/srv'" max_connections=30 fsync=off \
  "log_line_prefix='%m [%p] %q%u@%d %h '" log_min_duration_statement=250 log_lock_waits=on >> /srv/pg/postgresql.conf
echo 'CREATE DATABASE wms' | postgres --single -D /srv/pg postgres
postgres --single -j -D /srv/pg wms <<'END'
CREATE USER inventory; CREATE USER indexer;
CREATE TABLE stock AS SELECT 'SKU-' || n AS sku, 400 + n * 37 % 300 AS on_hand, 1 AS version FROM generate_series(4100, 4123) n;
CREATE TABLE availability AS TABLE stock;
CREATE TABLE tuning AS SELECT 0.0 AS cost;
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS
  'BEGIN PERFORM pg_sleep(cost * (0.7 + 0.6 * random())) FROM tuning; RETURN NEW; END';
CREATE TRIGGER audit BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION audit();
GRANT ALL ON stock, availability, tuning TO inventory, indexer;
END
