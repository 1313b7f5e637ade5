- signal: no-space
  summary: A disk, file system or storage quota is full.
  tone: bad
  about: self
  phrases:
    any:
      - 'out of {freespace|free space}'
      - 'low on available space'
      - 'low on free space'
      - 'low on disk space'
      - 'running out of disk'
      - 'ran out of disk'
      - 'running low on disk'
      - 'no space left on device'
      - '{ENOSPC|EDQUOT|RECORD_FILE_FULL|MDB_MAP_FULL|DiskFull|disk_full|StorageFull|OutOfDiskSpace}'
      - 'not enough space on the disk'
      - 'there is not enough space'
      - 'not enough free space'
      - 'not enough disk space'
      - 'not enough storage space'
      - '{low|no|insufficient} {free|disk} space'
      - 'insufficient space'
      - 'insufficient storage'
      - 'out of disk space'
      - 'lack of disk space'
      - 'out of space'
      - 'out of disk'
      - 'out of storage'
      - '{disk|device|filesystem|volume} full'
      - '{disk|device|file|volume|storage|partition|database} is full'
      - 'disk is almost full'
      - 'file system full'
      - 'file system is full'
      - 'disk {quota|usage|limit|capacity} exceeded'
      - 'free space low'
      - 'disk space low'
      - 'running out of disk space'
      - 'run out of disk space'
      - 'No usable temporary directory'
      - 'storage quota exceeded'
      - 'storage limit exceeded'
      - 'storage capacity exceeded'
      - 'table <any> is full'
      - 'tablespace <any> is full'
      - 'no space left'
      - 'not enough space'
      - 'not enough storage'
      - 'low disk'
      - 'insufficient disk'
      - 'exhausted disk'
      - 'disk is above'
      - 'disk usage above'
      - 'disk utilization above'
      - 'free disk space below'
      - 'free space below'
      - 'could not extend file'
      - 'unable to extend ... {file|datafile|segment|table|tablespace|index|log|journal|volume|database}'
      - 'storage exhausted'
      - '{space|disk|storage|mapsize} limit reached'
      - 'resources are exhausted: disk'
      - 'not have enough disk space'
      - 'used space above threshold'
      - 'space above threshold'
      - 'disk usage is above'
      - 'disk usage is over'
      - 'disk usage exceeds'
      - 'disk utilization exceeds'
      - 'free storage space is at'
      - 'storage space alert'
      - 'free space is low'
      - 'disk space is low'
      - 'storage space is low'
      - 'of free space: <bytes> left'
      - '{fail|failed|failing|breached|hit|reached|entering|namespace|disk|device} ... stop writes'
      - 'stop-writes limit'
      - 'running out of space'
      - 'ran out of space'
      - 'run out of space'
      - '{disk|filesystem|volume|storage} is nearly full'
      - 'disk nearly full'
      - 'storage nearly full'
      - 'file system is nearly full'
      - '< minimum usable space'
      - 'below minimum free space'
      - '{available|free|disk} space of <bytes> is {less than|below}'
      - 'map size limit reached'
      - 'running out of storage'
      - 'out of file resources'
      - 'beyond the configured ... disk'
      - 'backlog quota exceeded'
      - 'attempting to reclaim ... ephemeral-storage'
      - 'low on storage'
      - 'storage is low'
      - 'exceeded disk quota'
      - 'disk quota reached'
      - 'disk low'
      - 'disk space exhausted'
      - 'storage space exhausted'
      - 'disk space is exhausted'
      - 'space is exhausted'
      - '{disk|diskspace|space|storage|volume|filesystem|database} ... quota {is|has been} exceeded'
      - '{disk|space|storage|volume|filesystem|database|size|bytes|write} ... {exceeds|over} quota'
      - '{exceeds|over} quota ... {disk|space|storage|volume|bytes}'
      - 'disk is over'
      - 'disk over <n>%'
      - 'insufficient system storage'
      - 'insufficient storage space'
      - 'lack of space'
      - 'disk is out of space'
      - 'has run out of space'
      - 'no space'
      - 'exceeded ... {storage|disk|backend|database} quota'
    etcd:
      - 'mvcc: database space exceeded'
      - 'alarm:NOSPACE'
      - 'NOSPACE'
      - 'the database size exceeds the quota'
    redis:
      - 'Short write while writing to the AOF file'
    rabbitmq:
      - 'disk resource limit alarm set'
      - 'connection.blocked ... low on disk'
      - 'Disk free space is insufficient'
      - 'Free disk space is insufficient'
      - 'free disk space alarm'
      - 'Free disk space is insufficient. Free bytes: <bytes>'
    kafka:
      - 'because the log directory has failed'
    elasticsearch:
      - 'flood stage disk watermark <any> exceeded on [<any>][<peer>]'
      - 'flood stage disk watermark ... exceeded'
      - '{exceeded|exceeds|above|over|reached} ... flood stage disk watermark'
      - 'flood-stage watermark'
      - 'disk usage exceeded flood-stage watermark'
      - 'low disk watermark [<any>] exceeded'
      - 'high disk watermark [<any>] exceeded'
    mysql:
      - 'The table ''<any>'' is full'
      - 'Disk is full writing'
    postgres:
      - 'could not extend file'
      - 'could not write to file "pg_wal'
    cockroach:
      - 'out of disk space; store'
    kubernetes:
      - '{NodeHasDiskPressure|FreeDiskSpaceFailed|EvictionThresholdMet}'
      - 'The node had condition: [DiskPressure'
      - '{Type:DiskPressure,Status:True|"type":"DiskPressure","status":"True"|DiskPressure=True}'
      - 'The node was low on resource: ephemeral-storage'
      - 'Usage of EmptyDir volume <any> exceeds the limit'
      - '{ephemeral local storage usage exceeds|exceeded its local ephemeral storage limit}'
    ceph:
      - 'OSD_FULL'
      - 'OSD_NEARFULL'
      - 'full osd(s)'
      - 'nearfull osd(s)'
      - 'pool(s) full'
    hadoop:
      - '{insufficient|not enough|below|exceeds} ... space reserved for'
      - 'NameNode low on available disk space'
      - 'local-dirs are bad'
      - 'usable space is below configured utilization percentage'
    tikv:
      - 'disk almost full'
      - 'disk is already full'
    nats:
      - 'insufficient storage resources available'
    galera:
      - 'Could not write to gcache'
    minio:
      - 'drive path full'
      - 'reached its minimum free drive threshold'
    bookkeeper:
      - 'Used space fraction'
      - 'NoWritableLedgerDirException'
    exim:
      - '452 Space shortage'
      - 'spool directory space check failed'
    ray:
      - 'is over {95|96|97|98|99}% full, available space'
    glibc:
      - 'Auf dem Gerät ist kein Speicherplatz mehr verfügbar'
      - 'Aucun espace disponible sur le périphérique'
      - 'No queda espacio en el dispositivo'
      - 'Não há espaço disponível no dispositivo'
      - 'Spazio esaurito sul device'
      - 'Brak miejsca na urządzeniu'
      - 'На устройстве не осталось свободного места'
      - '设备上没有空间'
      - 'デバイスに空き領域がありません'
      - '장치에 남은 공간이 없음'
    mssql:
      - 'The transaction log for database <any> is full'
    oracle:
      - 'ORA-00257'
    nfs:
      - '{NFS3ERR_NOSPC|NFS4ERR_NOSPC|NFS3ERR_DQUOT|NFS4ERR_DQUOT}'
    monit:
      - 'space usage 100.0% matches resource limit'
  unless:
    - 'Storage resources are insufficient for the {read|write} operation'
    # The end of the condition.
    - 'watermark ... no longer exceeded'
    # Bus addresses, logged at boot by many virtual machines.
    - 'BAR <n>: no space for'
    # Space in memory.
    - 'space ... in {memory|the heap|heap|the buffer|buffer|the queue|queue}'
    # Kernel limits that use the error of a full disk: control groups, semaphores, keys.
    - 'mkdir /sys/fs/cgroup'
    - 'could not create semaphores'
    - 'unable to create session key'
    # The kernel returns this when inotify watches run out (inotify_add_watch(2)).
    - 'inotify_add_watch ... {no space left on device|ENOSPC}'
    - '{add_watch|addWatch} ... {no space left on device|ENOSPC}'
    - '{cannot|could not|failed to|unable to} {watch|create watch|add watch} ... no space left on device'
    - 'directory watch: no space left on device'
    - 'limit for number of file watchers reached'
    - 'inotify {watch|instance} limit reached'
    - 'operating system error number {5|30}'
    - 'disk resource limit alarm cleared'
    - 'NodeHasNoDiskPressure'
    - 'no disk pressure'
    - 'address space'
    - 'ephemeral port'
    - 'no space {allowed|permitted|between}'
    - 'low disk watermark {is|set to} <n>'
    - 'low disk {usage|activity}'
  cases:
    says:
      - 'WARNING pika.connection: Received method=<Connection.Blocked([''reason=low on disk''])> from broker'
      - '''data'' space usage 100.0% matches resource limit [space usage > 90.0%]'
      - 'java.io.IOException: Auf dem Gerät ist kein Speicherplatz mehr verfügbar'
      - 'SMTP error from remote mail server after end of data: 452 Space shortage, please try later'
      - 'write /srv/data/member/snap/db: no space left on device'
      - 'node condition changed: &NodeCondition{Type:DiskPressure,Status:True,Reason:KubeletHasDiskPressure,}'
      - 'java.io.IOException: No space left on device'
      - '[warning] <0.310.0> disk resource limit alarm set on node rabbit@mq1.'
      - 'Node node3 reported UNHEALTHY with details: 1/1 local-dirs usable space is below configured utilization percentage/no more usable space'
      - '10:00:13 store: The table ''orders'' is full'
      - '10:00:06 store: used space above threshold of 90 %'
      - '10:00:06 store: write fail: stop writes'
      - '10:00:06 store: cannot sort: Available space of 523345920 bytes is less than the required minimum of 524288000 bytes'
      - '10:00:06 store: disk is nearly full'
      - 'Error: Storage reached its minimum free drive threshold. (*errors.errorString)'
      - '10:00:06 store: /srv/spill is over 95% full, available space: 0 GB'
    silent:
      - 'saving pool.bin failed with: Storage resources are insufficient for the write operation'
      - '''rootfs'' space usage 80.6% matches resource limit [space usage > 80.0%]'
      - 'low disk watermark [85%] no longer exceeded on [node1]'
      - 'kernel: pci 0000:00:15.3: BAR 13: no space for [io  size 0x1000]'
      - 'WARN Not enough space to keep block 7 in memory'
      - 'Writes are rejected when the disk is full'
      - 'mkdir /sys/fs/cgroup/memory/kubepods/pod1: no space left on device'
      - 'FATAL:  could not create semaphores: No space left on device'
      - 'inotify_add_watch /sys/fs/cgroup/cpu/kubepods: no space left on device'
      - '[InnoDB] Write to file ./ib_redo5 failed at offset 3215360, 1024 bytes should have been written, only 0 were written. Operating system error number 30. Check also that the disk is not full or a disk quota exceeded.'
      - 'PANIC:  could not write to log file 000000010000000000000004 at offset 16384, length 8192: Input/output error'
      - 'Disk free limit set to 50MB'
      - 'there is plenty of space left on /dev/sda1'
      - '10:00:06 store: memtable almost full, flushing'
      - '10:00:06 store: there is enough disk space for the backup'
      - '10:00:06 store: segment 41 is full, next is 42'
      - 'node_lifecycle_controller.go:952] "Node hasn''t been updated" node="db-2" currentCondition="&NodeCondition{Type:DiskPressure,Status:Unknown,Reason:NodeStatusUnknown,}"'

- signal: device-failed
  summary: The operating system answers an access to a file with an I/O error, or finds its file system read-only.
  tone: bad
  about: self
  phrases:
    any:
      - 'input/output error'
      - '{read-only|readonly} {file system|filesystem}'
      - '{EIO|EROFS}'
      - '{remounting|remounted} {filesystem read-only|read-only}'
      - '{Buffer|metadata|disk} I/O error'
      - 'I/O error, dev'
      - '{disk|drive|device} {is faulty|has failed}'
      - 'faulty {disk|drive}'
      - '{operating system error|operating system error number|os error} {5|30}'
      - 'device offline error'
      - 'disk i/o operation failed'
    gluster:
      - 'health-check failed, going down'
    glibc:
      - 'Das Dateisystem ist nur lesbar'
      - 'Système de fichiers accessible en lecture seulement'
      - 'Sistema de ficheros de sólo lectura'
      - 'Sistema de arquivos somente para leitura'
      - 'File system in sola lettura'
      - 'System plików wyłącznie do odczytu'
      - 'Файловая система доступна только для чтения'
      - '只读文件系统'
      - '読み込み専用ファイルシステムです'
      - '읽기전용 파일 시스템'
      - 'Eingabe-/Ausgabefehler'
      - 'Erreur d''entrée/sortie'
      - 'Error de entrada/salida'
      - 'Erro de entrada/saída'
      - 'Errore di input/output'
      - 'Błąd wejścia/wyjścia'
      - 'Ошибка ввода/вывода'
      - '输入/输出错误'
      - '入力/出力エラーです'
      - '입력/출력 오류'
    nfs:
      - '{NFS3ERR_IO|NFS4ERR_IO|NFS3ERR_ROFS|NFS4ERR_ROFS}'
    hadoop:
      - 'Too many failed volumes'
    drbd:
      - 'Local IO failed'
  unless:
    # Virtual machines have empty floppy and CD drives.
    - 'dev {fd0|sr0}'
    # Sockets, terminals, lookups and FUSE file systems fail with the same error number.
    - '{socket|readv on|getaddrinfo|tty|pty|fuse|ssl|tls}'
    # A container may not write there.
    - '{/proc/|/sys/|/etc/}'
  cases:
    says:
      - '0-gv0-posix: health-check failed, going down'
      - 'write /var/lib/db/wal/0001.wal: input/output error'
      - 'kernel: EXT4-fs (sda1): Remounting filesystem read-only'
      - '[FATAL] InnoDB: pwrite("ib_logfile0") returned -1, operating system error 30'
    silent:
      - 'kernel: blk_update_request: I/O error, dev fd0, sector 0'
      - 'kernel: EXT4-fs (sda1): re-mounted. Opts: discard,errors=remount-ro'
      - 'InnoDB: Operating system error number 28 in a file operation.'
      - 'readv on 10.0.0.4:24007 failed (Input/output error)'
      - 'open /proc/sys/net/core/somaxconn: read-only file system'

- signal: disk-error
  summary: The disk or file system failed or was set read-only.
  tone: bad
  about: self
  phrases:
    any:
      - '{input/output|disk|EXT4-fs|medium|uncorrectable|fsync|device|hardware} error'
      - '{EIO|blk_update_request|EROFS|ESTALE|remount-ro}'
      - 'disk I/O error'
      - 'Buffer I/O error'
      - 'disk {failure|offline|hang|hung|corrupted}'
      - 'I/O error, dev'
      - 'I/O error on'
      - 'read error on'
      - 'write error on'
      - 'read-only file system'
      - 'readonly file system'
      - 'Remounting filesystem read-only'
      - 'remounted read-only'
      - 'XFS (<any>): metadata I/O error'
      - 'bad sector'
      - 'bad block'
      - 'stale file handle'
      - 'failed to fsync'
      - 'fsync failed'
      - 'drive failed'
      - 'volume failed'
      - 'could not fsync file'
      - 'failed to read block'
      - 'could not read block'
      - 'failed to sync file'
      - 'error writing to disk'
      - 'failed to write to disk'
      - 'failed to write to log file'
      - 'error while writing to checkpoint file'
      - 'device offline'
      - 'Local IO failed'
      - 'local io error'
      - 'failed to read from disk'
      - 'failed disk'
      - 'broken disk'
      - 'lost disk'
      - 'disk has failed'
      - 'device has failed'
      - 'device failure'
      - 'drive failure'
      - 'taking drive offline'
      - 'fsync returned'
      - 'sync to disk failed'
      - 'flush to disk failed'
      - 'failed to flush ... to disk'
      - 'failed volume'
      - 'detect disk hang'
      - 'disk is hung'
      - 'disk is broken'
      - 'disk io timeout'
      - 'failed to read drive'
      - 'unable to read drive'
      - 'failed to write block'
    kafka:
      - 'KafkaStorageException'
      - 'Stopping serving logs in dir'
      - 'Error while appending records to'
      - 'log directory has failed'
      - 'all log dirs in <any> have failed'
    zookeeper:
      - 'Unable to read/write transaction log'
    redis:
      - 'MISCONF ... unable to persist'
      - 'Error writing to the AOF file'
      - 'Write error saving DB on disk'
      - 'Background saving error'
      - 'AOF write error'
      - 'Failed opening the RDB file'
      - 'Error moving temp DB file'
      - '{not able|unable} to persist {on|to} disk'
    hadoop:
      - 'Volume failures'
      - 'DiskErrorException'
    cassandra:
      - '{FSReadError|FSWriteError}'
    ceph:
      - 'bluestore(<any>) _do_read'
      - 'BLUEFS_SPILLOVER'
    minio:
      - 'faulty drive'
      - 'drive not found'
    etcd:
      - 'failed to save Raft hard state and entries'
      - 'failed to commit tx'
      - 'cannot commit tx'
    linux:
      - 'hostbyte=DID_TRANSPORT_DISRUPTED'
      - 'hostbyte=DID_NO_CONNECT'
    nfs:
      - '{NFS3ERR_IO|NFS4ERR_IO|NFS3ERR_ROFS|NFS4ERR_ROFS}'
  unless:
    - 'write error looks solved'
    - '{read|write} error on {connection|socket}'
    # Virtual machines have empty floppy and CD drives.
    - 'dev {fd0|sr0}'
    - 'fuse'
    - 'Opts: ...errors=remount-ro'
    - 'I/O error trying to sync with {MASTER|PRIMARY}'
    - 'I/O error reading from MASTER'
    - 'packets received'
    # Spring's message for any failed call.
    - 'I/O error on {GET|POST|PUT|PATCH|DELETE|HEAD} request'
  cases:
    says:
      - 'MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'
      - 'kernel: EXT4-fs (sda1): Remounting filesystem read-only'
      - 'open /var/lib/db/wal: read-only file system'
      - 'NFS: CREATE of /a.tif failed with NFS3ERR_IO(-5)'
    silent:
      - 'ResourceAccessException: I/O error on GET request for "http://pricing:8080/quote": Read timed out'
      - 'AOF write error looks solved, Redis can write again.'
      - 'kernel: blk_update_request: I/O error, dev fd0, sector 0'
      - '[fuse-bridge.c:1304:fuse_truncate_cbk] 0-glusterfs-fuse: 2902: TRUNCATE() /f29 => -1 (Input/output error)'
      - 'kernel: EXT4-fs (sda1): re-mounted. Opts: discard,errors=remount-ro'
      - 'java.io.EOFException'
      - 'disk errors: 0'

- signal: slow-disk
  summary: Writing or syncing to disk takes too long.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    any:
      - 'slow {disk|fsync|sync|flush|fdatasync|journal|wal|storage|i/o}'
      - '{disk|fsync|storage|i/o} is slow'
      - 'disk is busy'
      - 'disk is stalled'
      - 'disk is overloaded'
      - 'disk stall'
      - 'i/o stall'
      - 'io stall'
      - 'disk stalled'
      - 'fsync stalled'
      - 'slow write to disk'
      - 'slow commit to disk'
      - '{fsync|sync|flush|fdatasync} took <ms>'
      - 'high disk latency'
      - 'disk latency'
      - 'I/O latency'
      - 'io latency'
      - 'stalling writes'
      - 'stopping writes'
      - 'fsync ... took <ms>'
      - 'fsync-ing ... took <ms>'
      - 'fsyncing ... took <ms>'
      - 'write ahead log ... took <ms>'
      - 'write-ahead log ... took <ms>'
      - 'fsync is taking too long'
      - 'sync is taking too long'
      - 'fsync taking'
      - 'slow disk write'
      - 'slow log write'
      - 'journal sync took'
      - 'disk write took'
      - 'journal write took'
      - 'log write took <ms>'
      - 'wal write took <ms>'
      - 'wal sync took <ms>'
      - 'disk is too slow'
      - 'fsync ... took a long time'
      - 'log took a long time'
      - 'IoTimeoutError'
      - 'stalled fsync'
      - 'long fsync'
      - 'journal fsync latency'
      - 'fsync latency ... exceeds'
      - 'sync latency ... exceeds'
      - 'write latency ... exceeds'
      - 'slow log append'
      - 'disk io is slow'
      - 'stalled i/o'
      - 'io task took too long'
      - 'disk seems slow'
      - 'disk appears slow'
      - 'I/O requests taking longer than'
      - 'io requests taking longer than'
      - 'writes taking longer than'
      - 'No I/O has completed'
      - 'disk write {failed|timed out} ... {timed out|deadline exceeded|interrupted}'
    etcd:
      - 'slow fdatasync...took":"<ms>"'
      - 'slow fdatasync'
      - 'sync duration of <ms>, expected less than <ms>'
      - 'the disk is too slow'
    zookeeper:
      - 'fsync-ing the write ahead log in <any> took <ms>'
      - 'fsync-ing the write ahead log'
    redis:
      - 'Asynchronous AOF fsync is taking too long (disk is busy?)'
    mysql:
      - 'page_cleaner: <n>ms intended loop took <ms>'
      - 'InnoDB: page_cleaner'
      - 'Page cleaner took <ms> to flush'
    mongodb:
      - 'Slow WT'
    kafka:
      - 'Flushing log took'
    cockroach:
      - 'disk stall detected: unable to write'
      - 'disk slowness detected'
      - 'batch commit took <ms>'
      - 'commit took <ms> (>= warning threshold'
    tikv:
      - 'slow store'
    cassandra:
      - 'out of <n> commit log syncs over the past'
      - 'PERIODIC-COMMIT-LOG-SYNCER'
    hadoop:
      - 'Slow BlockReceiver write data to disk cost:<ms>'
      - 'Slow flushOrSync took <ms>'
      - 'Slow manageWriterOsCache took <ms>'
      - 'Slow sync cost: <ms>'
      - 'Sync of transaction range <any> took <ms>'
    elasticsearch:
      - 'writing cluster state took [<ms>] which is above the warn threshold'
      - 'health of <any> failed, took'
      - 'now throttling indexing'
      - 'health check of [<any>] took [<ms>] which is above the warn threshold'
    ceph:
      - 'BLUESTORE_SLOW_OP_ALERT'
      - 'slow operation observed for'
    pulsar:
      - 'Journal fsync took'
    consul:
      - 'raft-boltdb: storing logs took'
    yugabyte:
      - 'Time spent Fsync log took a long time: real <s>s'
      - 'Time spent Append to log took a long time'
    tarantool:
      - 'too long WAL write'
      - 'too long WAL write: <any> rows at LSN <any>: <s> sec'
    sanlock:
      - 'aio timeout {RD|WR}'
      - 'delta_renew {read|write} timeout'
      - 'delta_renew long write time'
  unless:
    - 'leader is overloaded likely from slow disk'
    - 'likely from slow disk'
    - 'checkpoint complete'
    - 'appendfsync'
  cases:
    says:
      - 'W> too long WAL write: 1 rows at LSN 191: 3.028 sec'
      - '{"level":"warn","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2.504500949s","expected-duration":"1s"}'
      - '2026-11-22 16:40:10,123 - WARN  [SyncThread:3:FileTxnLog@394] - fsync-ing the write ahead log in SyncThread:3 took 3024ms which will adversely effect operation latency.'
      - '1:M 01 Mar 2026 14:34:45.007 * Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete'
      - '10:00:12 store: fsync-ing segment 12 in writer-3 took 3024ms'
      - '10:00:06 store: 12 I/O requests taking longer than 15 seconds on disk 2'
      - '[WARN ][o.e.m.f.FsHealthService] [node-1] health check of [/data/nodes/0] took [7213ms] which is above the warn threshold of [5s]'
      - 'W261122 10:00:06.284464 177 storage/engine/rocksdb.go:2027  batch [2/130/0] commit took 1.204s (>= warning threshold 500ms)'
      - 'Page cleaner took 36188ms to flush 8 and evict 0 pages'
      - '2026-12-31 15:49:28 19334 [36]: pool aio timeout RD 0x7f5ffc000b70:0x7f5ffc000b80:0x7f601899c000 ioto 2 to_count 1'
    silent:
      - 'LOG:  checkpoint complete: wrote 946 buffers; write=0.020 s, sync=0.078 s, total=0.117 s'
      - 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk'
      - '10:00:06 store: fsync latency histogram enabled'
      - '[7] 2026/11/03 08:00:00.000101 [WRN] Internal subscription on "app.list" took too long: 4m2.1s'
      - 'WARN datanode.DataNode: Slow BlockReceiver write packet to mirror took 912ms (threshold=300ms)'
      - '[Warning] InnoDB: A long semaphore wait:'
      - '{"s":"I","c":"COMMAND","msg":"serverStatus was very slow"}'
      - '2026-12-31 15:48:47 19294 [27]: sanlock daemon started 3.8.5 host 1 io_timeout 2'

- signal: out-of-memory
  summary: A process could not get memory.
  tone: bad
  about: self
  phrases:
    any:
      - 'out of memory'
      - 'out of heap'
      - '{out-of-memory|ENOMEM|OutOfMemoryError|OutOfMemoryException|OutOfMemory|OutOfDirectMemoryError|MemoryError|std::bad_alloc|bad_alloc}'
      - '{cannot|can''t|could not|unable to|failed to} allocate memory'
      - 'failed to allocate <n> bytes'
      - 'memory allocation failed'
      - 'memory allocation error'
      - 'memory allocation of <n> bytes failed'
      - 'memory exhausted'
      - 'heap exhausted'
      - 'Java heap space'
      - 'GC overhead limit exceeded'
      - 'unable to create new native thread'
      - 'unable to create native thread'
      - 'Direct buffer memory'
      - 'Reached heap limit'
      - 'JavaScript heap out of memory'
      - 'heap limit Allocation failed'
      - 'Allowed memory size of <n> bytes exhausted'
      - 'page allocation failure'
      - 'insufficient memory'
      - 'not enough memory'
      - 'no memory available'
      - 'cannot allocate ... {memory|bytes|buffer|buffers|heap|stack|page|pages|array|vector}'
      - 'cannot allocate <n>{k|m|g| k| m| g}{b|ib}'
      - 'malloc failed'
      - 'mmap failed'
      - 'no more memory'
      - 'memory has been exhausted'
      - 'heap space exhausted'
      - 'OOM when'
      - 'oom detected'
      - 'fatal: OOM'
      - 'failed to allocate buffer'
    redis:
      - 'Out Of Memory allocating <n> bytes'
      - 'Redis aborting for OUT OF MEMORY'
      - 'Can''t save in background: fork: Cannot allocate memory'
    erlang:
      - 'eheap_alloc: Cannot allocate'
      - 'binary_alloc: Cannot allocate'
    go:
      - 'runtime: out of memory'
      - 'cannot allocate <n>-byte block'
    cockroach:
      - 'memory budget exceeded'
    postgres:
      - 'could not resize shared memory segment'
      - 'could not fork new process for connection'
    kamailio:
      - 'no more shm memory'
      - 'no more pkg memory'
    glibc:
      - 'Nicht genügend Hauptspeicher verfügbar'
      - 'Ne peut allouer de la mémoire'
      - 'No se pudo asignar memoria'
      - 'Não foi possível alocar memória'
      - 'Impossibile allocare memoria'
      - 'Nie można przydzielić pamięci'
      - 'Невозможно выделить память'
      - '无法分配内存'
      - 'メモリを確保できません'
      - '메모리를 할당할 수 없습니다'
    spark:
      - 'SparkOutOfMemoryError'
  unless:
    # Cassandra's chunk cache is full, which is normal.
    - 'cannot allocate chunk of'
    - 'Unable to lock JVM memory'
    - 'nodes are available:'
    - 'Userspace Out-Of-Memory (OOM) Killer'
    - '{ExitOnOutOfMemoryError|HeapDumpOnOutOfMemoryError|CrashOnOutOfMemoryError|OnOutOfMemoryError=|MaxMetaspaceSize|MetaspaceSize=}'
    - 'memory killer {disabled|enabled|is disabled|is enabled}'
    - 'overcommit must be enabled'
    - 'overcommit_memory is set to 0'
    - 'Server environment:'
    - 'allocate {block number|address|port|id|ip|a lease|shard}'
  cases:
    says:
      - 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'
      - 'java.lang.OutOfMemoryError: Java heap space'
      - '11525:M 22 Nov 2026 16:29:21.725 # Out Of Memory allocating 200012 bytes!'
    silent:
      - 'INFO Maximum memory usage reached (512.000MiB), cannot allocate chunk of 1.000MiB'
      - 'WARN  [main] NativeLibrary.java:189 - Unable to lock JVM memory (ENOMEM). This can result in part of the JVM being swapped out'
      - 'systemd[1]: Listening on Userspace Out-Of-Memory (OOM) Killer Socket.'
      - 'Cannot allocate block number in ZooKeeper: Connection loss'
      - '17/06/09 20:10:48 INFO memory.MemoryStore: 2.2 GB headroom is free'
      - 'JVM arguments [-Xmx4g, -XX:+HeapDumpOnOutOfMemoryError]'
      - 'Nov  2 10:00:16 east storaged[19]: out of memory killer disabled'
      - '# WARNING Memory overcommit must be enabled! Without it, a background save may fail under out of memory condition'

- signal: memory-pressure
  summary: Memory is nearly used up, or work is held back because of it.
  tone: bad
  about: self
  phrases:
    any:
      - 'memory {pressure|exceeded|watermark|critical}'
      - 'low on memory'
      - 'low on heap'
      - 'low memory'
      - 'exceeded memory'
      - 'exceeding memory'
      - 'memory is {low|full|exhausted|critical}'
      - 'memory limit reached'
      - '{exceeded|exceeds|above|over} ... memory budget'
      - 'memory quota reached'
      - 'memory watermark reached'
      - 'memory limit exceeded'
      - 'memory quota exceeded'
      - 'memory threshold exceeded'
      - 'memory usage is {high|above|higher|over}'
      - 'high memory usage'
      - 'memory usage {exceeded|high|above|exceeds|critical}'
      - '{reached|exceeded|above|exceeds|over|hit} memory limit'
      - 'heap usage exceeded'
      - 'heap usage high'
      - 'heap usage above'
      - 'heap is almost full'
      - 'cache eviction due to memory'
      - 'memory high watermark'
      - 'memory high water'
      - 'memory_high_watermark set'
      - 'memory alarm set'
      - 'memory alarm raised'
      - 'memory resource limit'
      - 'memory above threshold'
      - 'memory above high watermark'
      - 'used memory exceeds'
      - 'heap pressure'
      - 'heap above'
      - 'memory limit ... exceeded'
      - 'exceeded ... memory limit'
      - 'exceeds ... memory limit'
      - 'high system memory'
      - 'high_system_memory_usage'
      - 'max-memory-size exceeded'
      - 'memory-size exceeded'
      - 'over memstore limit'
      - 'used memory is above'
      - 'oversized allocation'
      - 'almost out of memory'
      - 'running out of memory'
      - 'starting paging on'
      - 'heap is full'
      - 'breached ... limit (memory)'
      - 'heap usage is high'
      - 'over the memory limit'
      - 'memory limit hit'
      - 'memory hard limit'
      - '{memory|heap|rss|memstore} ... above {hard|soft} limit'
      - 'above {hard|soft} limit ... {memory|heap|GC}'
      - 'memory limit is reached'
      - 'memory limit was reached'
      - 'reached its memory limit'
      - 'memory to high water'
      - 'memory ... high water level'
      - 'memory water level'
    redis:
      - 'command not allowed when used memory > ''maxmemory'''
      - 'OOM command not allowed'
      - 'maxmemory limit'
    rabbitmq:
      - 'memory resource limit alarm set'
      - 'vm_memory_high_watermark set'
      - 'Memory high watermark exceeded'
      - 'connection.blocked'
    elasticsearch:
      - 'CircuitBreakingException'
      - 'circuit_breaking_exception'
      - 'Data too large, data for'
      - 'would be ... which is larger than the limit of'
    cassandra:
      - 'Heap is <any> full'
    kubernetes:
      - 'NodeHasInsufficientMemory'
      - 'The node was low on resource: memory'
      - 'reason: Evicted'
      - 'The node had condition: [MemoryPressure'
      - '{Type:MemoryPressure,Status:True|"type":"MemoryPressure","status":"True"|MemoryPressure=True}'
      - 'attempting to reclaim ... memory'
    tikv:
      - 'memory usage exceeds quota'
      - 'tidb-server has the risk of OOM'
      - 'memory exceeds quota'
      - 'Out Of Memory Quota!'
    mongodb:
      - 'WT_CACHE_FULL'
    kafka:
      - 'BufferExhaustedException'
      - 'Failed to allocate memory within the configured max blocking time'
    nats:
      - 'insufficient memory resources available'
      - 'JetStream resource limits exceeded for server'
    ceph:
      - 'failing to respond to cache pressure'
    dask:
      - 'memory ... Pausing worker'
    greenplum:
      - 'because of high VMEM usage'
  unless:
    # Cassandra's chunk cache is full, which is normal.
    - 'cannot allocate chunk of'
    # The kernel logs this at boot.
    - 'for low memory corruption'
    - 'connection.blocked ... low on disk'
    - 'memory limit: 0'
    - 'NodeHasSufficientMemory'
    - 'bool,true'
    - 'high watermark set to'
    - 'low memory condition'
    - 'memory limit alarm cleared'
    - 'memory limit alarm cleared across'
    - 'memory resource limit alarm cleared'
    - 'memory limit set to'
    - 'setting memory limit'
    - 'with memory limit'
    - 'memory limit='
    - 'no memory pressure'
    - 'memory pressure{: |=}normal'
    - 'memory pressure {monitor|check} {started|passed}'
    - 'low memory {usage|footprint}'
  cases:
    says:
      - '[warning] <0.287.0> memory resource limit alarm set on node rabbit@mq2.'
      - 'OOM command not allowed when used memory > ''maxmemory''.'
      - '[parent] Data too large, data for [<http_request>] would be [1024mb], which is larger than the limit of [973mb]'
      - '10:00:06 query: memory limit (total) exceeded'
      - '10:00:06 query: exceeded per-node memory limit of 2GB'
      - '10:00:06 broker: starting paging on address orders'
    silent:
      - 'WARNING pika.connection: Received method=<Connection.Blocked([''reason=low on disk''])> from broker'
      - 'INFO Maximum memory usage reached (512.000MiB), cannot allocate chunk of 1.000MiB'
      - 'kernel: check: Scanning for low memory corruption every 60 seconds'
      - 'INFO  [CompactionExecutor:14] NoSpamLogger.java:91 - Maximum memory usage reached (512.000MiB), cannot allocate chunk of 1.000MiB'
      - 'Memory high watermark set to 9642 MiB (10110600806 bytes) of 24105 MiB total'
      - '[warning] memory resource limit alarm cleared on node rabbit@mq2'
      - '10:00:06 query: memory limit set to 2GB'
      - '10:00:06 cache: cache is full, oldest entries go'
      - 'node_lifecycle_controller.go:952] "Node hasn''t been updated" node="db-2" currentCondition="&NodeCondition{Type:MemoryPressure,Status:Unknown,Reason:NodeStatusUnknown,}"'

- signal: connections-exhausted
  summary: A server or process has no connections, descriptors or threads left.
  tone: bad
  about: self
  phrases:
    any:
      - 'fork rejected by pids controller'
      - 'standby connections exceeds max_wal_senders'
      - 'inotify_add_watch ... {no space left on device|ENOSPC}'
      - '{add_watch|addWatch} ... {no space left on device|ENOSPC}'
      - '{cannot|could not|failed to|unable to} {watch|create watch|add watch} ... no space left on device'
      - 'directory watch: no space left on device'
      - 'limit for number of file watchers reached'
      - 'inotify {watch|instance} limit reached'
      - 'can''t create more than max_prepared_stmt_count'
      - '{connection|client|session} limit <any> {reached|exceeded}'
      - '{connection|client|session} limit <any> is {reached|exceeded}'
      - 'too many {simultaneous|concurrent|parallel|open|active} {queries|connections|sessions|clients}'
      - 'too many {connections|clients|sessions|sockets}'
      - 'too many open connections'
      - 'too many open files'
      - 'too many open file'
      - 'too many files open'
      - '{EMFILE|ENFILE|TooManyConnections|TooManyOpenFiles}'
      - 'cannot assign requested address'
      - 'file {descriptor|handle} limit ... {reached|exceeded|hit|exhausted|alarm set}'
      - '{reached|reaching|exceeded|exceeds|hit|hitting|approaching|near|close to} ... file {descriptor|handle} limit'
      - 'out of file descriptors'
      - 'out of file handles'
      - 'no file descriptors available'
      - 'no more file descriptors'
      - 'file table overflow'
      - 'max number of clients reached'
      - 'maximum number of clients reached'
      - 'maximum number of connections ... {reached|exceeded|hit|in use}'
      - '{reached|exceeded|exceeds|exceed|hit|at} ... maximum number of connections'
      - '{max|maximum} connections {reached|exceeded}'
      - '{connections|connection|session|thread} limit reached'
      - 'connection limit exceeded'
      - 'sessions limit exceeded'
      - 'session limit exceeded'
      - 'exceeded connection limit'
      - 'connection slots are reserved'
      - 'remaining connection slots'
      - 'no free connection slots'
      - 'new connections will not be accepted'
      - 'not accepting new connections'
      - 'refusing new connections'
      - '{out of|no|not enough|low on|exhausted|exhausting|exhaustion} ... ephemeral ports'
      - 'ephemeral ports ... {exhausted|exhaustion|depleted|in use|used up}'
      - 'port exhaustion'
      - 'connection table full'
      - 'nf_conntrack: table full'
      - 'possible SYN flooding on port'
      - 'accept4: too many open files'
      - '{:|tcp|socket|listener|server|connection|client} accept {error|failed}'
      - 'accept {error|failed} ... {tcp|socket|errno|files|descriptors|resource|resources|buffer|memory}'
      - 'fork: Resource temporarily unavailable'
      - 'fork: retry'
      - 'connections are not enough'
      - 'not enough connections'
      - 'no more connections'
      - 'no free connections'
      - 'out of connections'
      - 'out of sockets'
      - 'connections exhausted'
      - 'connection table is full'
      - 'no free sockets'
      - 'reached the maximum number of connections'
      - 'exceeded the maximum number of connections'
      - 'reached maximum connections'
      - '{max_connections|max connections|connection limit|client limit} {reached|exceeded}'
      - 'maxconn reached'
      - 'ulimit reached'
      - 'connection limit hit'
      - 'configured maximum connection limit'
      - 'connection limit has been reached'
      - 'connection limit was reached'
      - 'too many client connections'
      - 'too many file descriptors'
      - 'no ports available'
      - 'no sockets available'
      - 'no threads available'
      - 'ran out of file descriptors'
      - 'run out of file descriptors'
      - 'running out of file descriptors'
      - 'ran out of connections'
      - 'run out of connections'
      - 'no more sessions'
      - 'unable to accept connection'
      - 'could not accept connection'
      - 'error accepting connection'
      - 'cannot create thread'
      - 'failed to create thread'
      - 'can''t create thread'
      - 'no worker threads'
      - 'running out of {connections|ports|sockets|threads|filedescriptors}'
      - 'running low on file descriptors'
      - 'already has the configured maximum of <n> connections'
      - 'connect EADDRNOTAVAIL'
      - 'connectex: Only one usage of each socket address'
      - 'no free ports'
      - 'exceeded max-connections'
    postgres:
      - 'sorry, too many clients already'
      - 'remaining connection slots are reserved'
      - 'too many connections for role'
      - 'too many connections for database'
      - '"code":"53300"'
      - 'no more connections allowed'
    mysql:
      - 'has exceeded the ''max_user_connections'''
      - 'ER_CON_COUNT_ERROR'
    redis:
      - 'ERR max number of clients reached'
      - 'Error registering fd event for the new client'
      - 'Accepting client connection: accept'
    rabbitmq:
      - 'number of channels opened ... has reached the'
      - 'file descriptor limit alarm set'
      - 'New connections will not be accepted until this alarm clears'
      - 'connection limit (<n>) is reached'
      - 'Too many channels'
    zookeeper:
      - 'Too many connections from <peer>'
    mongodb:
      - 'connection refused because there are too many open connections'
      - 'connection refused because too many open connections'
    kafka:
      - 'Too many connections from'
      - 'TooManyConnectionsException'
    nginx:
      - 'worker_connections are not enough'
    haproxy:
      - 'reached system FD limit'
      - 'maxconn limit ... {reached|exceeded|hit}'
      - '{reached|exceeded|hit} ... maxconn limit'
      - 'reached process FD limit'
    envoy:
      - 'reset reason: overflow'
      - 'upstream_cx_overflow'
    go:
      - 'accept tcp <any>: accept4: too many open files'
    consul:
      - 'maximum number of concurrent connections ... {reached|exceeded}'
      - '{reached|exceeded|exceeds|exceed|hit} ... maximum number of concurrent connections'
    elasticsearch:
      - 'max file descriptors ... {too low|reached|exceeded}'
      - '{reached|exceeded} max file descriptors'
    linux:
      - 'TCP: request_sock_TCP: Possible SYN flooding'
      - 'Out of socket memory'
      - 'TCP: out of memory'
    httpd:
      - 'server reached MaxRequestWorkers'
      - 'server reached MaxClients'
    nats:
      - 'maximum subscriptions exceeded'
    glibc:
      - 'Zu viele offene Dateien'
      - 'Trop de fichiers ouverts'
      - 'Demasiados ficheros abiertos'
      - 'Muitos arquivos abertos'
      - 'Troppi file aperti'
      - 'Za dużo otwartych plików'
      - 'Слишком много открытых файлов'
      - '打开的文件过多'
      - 'ファイルを開きすぎです'
      - '열린 파일이 너무 많음'
    oracle:
      - '{ORA-00018|ORA-00020|ORA-12516|ORA-12519|ORA-12520}'
    php:
      - 'server reached pm.max_children'
    hadoop:
      - 'exceeds the limit of concurrent {xcievers|xceivers}'
  unless:
    # urllib3 opened more connections than it keeps; nothing waits.
    - 'pool is full, discarding connection'
    - 'can''t connect to TCP port <n> on'
    # A listen address that the machine does not have.
    - '{bind|binding|listen|listening} ... cannot assign requested address'
    - 'BindException: Cannot assign requested address'
    - 'max file descriptors [4096] for elasticsearch process is too low'
    - 'file descriptor limit alarm cleared'
    - 'accept failed: {timeout|keepalive timeout}'
    - 'accept connection ... {closed|shutdown|shutting down}'
    - 'accept failed ... {keepalive timeout|i/o timeout}'
    - 'multiplex conn accept failed'
    - 'Increased maximum number of open files'
    - 'maximum number of connections set'
    - 'during shutdown'
    - 'no free connections in {pool|the pool}'
    - 'file descriptor limit: <n>'
    - 'too many ... sessions for {this|the|your} {user|account|device}'
    - 'too many sessions for {this|the|your} {user|account|device}'
    - 'too many sessions ... {closing|evicting|removing} {the oldest|oldest}'
    - 'no more {sessions|connections} to {close|clean|expire|drain}'
  cases:
    says:
      - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'
      - 'accept4() failed (24: Слишком много открытых файлов)'
      - '10.0.0.4:37876 - cid:16 - maximum subscriptions exceeded'
      - '10:00:04 refused: the connection limit (60) is reached'
      - '2026-11-22 16:47:12 UTC [9454] app@shop FATAL:  remaining connection slots are reserved for non-replication superuser connections'
      - '{"err":"sorry, too many clients already","code":"53300"}'
      - 'http: Accept error: accept tcp [::]:8080: accept4: too many open files; retrying in 1s'
      - 'Proxy fe reached process FD limit (maxsock=4096). Please check ''ulimit-n'' and restart.'
      - '10:00:11 gate: 64 upstream_connections are not enough'
      - 'Rejected connection from /10.0.0.2, address already has the configured maximum of 40 connections.'
      - 'Error: connect EADDRNOTAVAIL 10.0.3.4:80 - Local (10.0.3.1:0)'
      - 'dial tcp 10.0.3.4:80: connect: cannot assign requested address'
    silent:
      - 'Connection pool is full, discarding connection: api.example.com'
      - 'Limiting to approx 3999 file handles (3597 sockets)'
      - '* Increased maximum number of open files to 10032 (it was originally set to 1024).'
      - 'HTTPSessionPool: No free connections in pool. Waiting.'
      - '2026-12-23 05:27:40.595 UTC [20] LOG kernel file descriptor limit: 20000 (hard: 20000); max_client_conn: 100, max expected fd use: 128'
      - 'failed to accept connection: error="Raft RPC layer closed"'
      - 'Error: listen EADDRNOTAVAIL: address not available 10.0.3.4:80'
      - 'java.net.BindException: Cannot assign requested address'
      - 'Socket server failed to bind to 10.0.3.4:9092: Cannot assign requested address.'
      - 'Error: bind(10.0.2.5, 143) failed: Cannot assign requested address'
      - 'listen tcp 10.0.1.1:8300: bind: cannot assign requested address'

- signal: pool-exhausted
  summary: A client timed out waiting for a connection or worker from its own pool.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    any:
      - '{PoolAcquireTimeoutException|GetConnectionTimeoutException|httpx.PoolTimeout|httpcore.PoolTimeout|SequelizeConnectionAcquireTimeoutError|MongoWaitQueueTimeoutError}'
      - 'Timed out while checking out a connection'
      - 'timeout waiting for connection from pool'
      - 'timed out waiting for a connection from the pool'
      - 'timeout waiting for idle object'
      - 'timeout exceeded when trying to connect'
      - 'timeout acquiring a connection'
      - 'timeout acquiring connection'
      - 'timed out acquiring connection'
      - 'unable to acquire connection from pool'
      - 'unable to acquire JDBC Connection'
      - 'could not acquire connection'
      - 'failed to acquire connection'
      - 'could not get a connection from the pool'
      - 'could not get a resource from the pool'
      - 'cannot get a connection, pool error'
      - 'failed to obtain JDBC Connection'
      - 'failed to get connection from pool'
      - 'no connection available in pool'
      - 'no resource available in pool'
      - 'no idle connections'
      - 'no ... free {after|within} <ms>'
      - 'no ... available {after|within} <ms>'
      - 'no free ... within <ms>'
      - 'no {session|connection|slot|handle|permit|worker|thread|channel|lease|socket|cursor|seat} ... {within|after} <ms>'
      - '{waited|waiting|queued} <ms> for a {free|idle|spare|session|connection|slot|handle|permit|worker|thread|channel|lease|socket|cursor|seat}'
      - '{timeout|timed out|gave up} waiting for a {free|idle|spare|session|slot|handle|permit|worker|thread|channel|lease|socket|cursor|seat}'
      - 'all <n> {sessions|connections|slots|handles|permits|workers|threads|channels|leases|sockets|cursors|seats} {in use|are in use|busy|are busy|taken|are taken|occupied|checked out|borrowed}'
      - '{0 idle|0 free|0 available|none free|none idle}, <n> {waiting|queued|pending|in line}'
      - '{out|taken|busy|in use|leased|borrowed}, <n> {waiting|queued|pending|in line|in queue}'
      - '{out|taken|busy|in use|leased|borrowed}, <n> <word> {waiting|wait|queued|pending|in line|in queue}'
      - 'no available connections'
      - 'no free connections'
      - 'no connections available'
      - 'connection pool exhausted'
      - 'thread pool exhausted'
      - 'worker pool exhausted'
      - 'connection pool timeout'
      - 'connection pool is full'
      - 'connection pool is exhausted'
      - 'thread pool is exhausted'
      - 'connection pool has been exhausted'
      - 'connection pool limit reached'
      - 'pool timeout'
      - 'pool exhausted'
      - 'pool is exhausted'
      - 'pool is full'
      - 'pool limit reached'
      - 'pool timed out'
      - '{EPOOL|PoolExhausted|PoolTimeoutError|ConnectionPoolTimeoutException}'
      - 'all connections in use'
      - 'all pooled connections were in use'
      - 'max pool size was reached'
      - 'remaining connection: 0'
      - 'connection not available'
      - 'connection is not available'
      - 'pool cannot serve'
      - 'pool connection limit exceeded'
      - 'pool limit exceeded'
      - 'pool size exceeded'
      - 'no more connections in pool'
      - 'failed to check out connection'
      - 'QueuePool limit of size'
      - 'waiting for available connection'
      - 'no resources currently available'
      - 'pool has no available'
      - 'pool has no free'
      - 'no pooled connection'
      - 'all <n> <word> <word> {in use|are in use|busy|are busy|checked out}'
      - '{timeout|timed out} after <ms> waiting for a {connection|free|pooled}'
      - '{timeout|timed out} ... waiting for a <word> connection'
      - 'psycopg_pool.PoolTimeout'
      - 'ConnectionPool::TimeoutError'
      - 'Timeout waiting for a pooled item'
      - 'RESOURCE_EXHAUSTED: No session available in the pool'
    hikari:
      - 'Connection is not available, request timed out after <ms>'
      - 'Apparent connection leak detected'
      - 'Connection leak detection triggered'
      - 'Timeout failure stats'
    python:
      - 'ConnectionError: No connection available'
      - 'QueuePool limit of size <n> overflow <n> reached'
      - 'QueuePool limit'
    ruby:
      - 'could not obtain a connection from the pool within'
      - 'could not obtain a database connection within'
    go:
      - 'redis: connection pool timeout'
      - 'context deadline exceeded while waiting for a connection'
    node:
      - 'ResourceRequest timed out'
      - 'Knex: Timeout acquiring a connection. The pool is probably full'
      - 'Timed out fetching a new connection from the connection pool'
      - 'Unable to start a transaction in the given time'
    mongodb:
      - 'Timed out after <ms> while waiting for a connection'
      - 'MongoWaitQueueFullException'
      - 'WaitQueueTimeoutError'
      - 'Couldn''t get a connection within the time limit'
    dotnet:
      - 'Timeout expired. The timeout period elapsed prior to obtaining a connection from the pool'
    cassandra:
      - 'BusyPoolException'
      - 'BusyConnectionException'
    pgbouncer:
      - 'query_wait_timeout'
    tomcat:
      - 'PoolExhaustedException'
  unless:
    # urllib3 opened more connections than it keeps; nothing waits.
    - 'pool is full, discarding connection'
    - 'thread pool is full of'
    - 'NetworkInterfaceExceededTimeLimit'
    - 'heartbeatMessage'
    - 'no idle connections to {close|evict|remove|reap}'
    - 'pool timeout {set to|is} <ms>'
    - '{out|taken|busy|in use|leased|borrowed}, 0 {waiting|queued|pending}'
  cases:
    says:
      - 'httpx.PoolTimeout'
      - 'SequelizeConnectionAcquireTimeoutError: Operation timeout'
      - 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.'
      - '{"level":"error","err":{"message":"timeout exceeded when trying to connect"},"waitedMs":1502,"poolTotal":8,"poolIdle":0}'
      - '10:00:06 shop: connection not available and request was dropped from queue'
      - 'java.util.concurrent.TimeoutException: no session to the ledger within 3000 ms (0 idle)'
      - '10:00:06 shop: gave up waiting for a lease after 2 s'
      - '10:00:06 shop: all 12 seats taken, 40 wait'
      - '10:00:06 shop: page 7 not read: 6 readers out, 11 people in line'
    silent:
      - 'WARNING Connection pool is full, discarding connection: api.example.com. Connection pool size: 10'
      - 'connection pool created with size 10'
      - '10:00:06 shop: no answer from the ledger within 3000 ms'
      - '10:00:06 shop: 12 seats, all free'
      - 'swimming pool opens at 9'
      - '10:00:06 shop: pool has 8 of 10 connections idle'
      - '{"msg":"Host failed in replica set","attr":{"replicaSet":"rs","host":"db2:27017","error":{"codeName":"NetworkInterfaceExceededTimeLimit","errmsg":"Couldn''t get a connection within the time limit of 1000ms"}}}'

- signal: overload
  summary: A component rejects or throttles work because it is overloaded.
  tone: bad
  about: self
  phrases:
    any:
      - '{overloaded|rate-limited|throttled|ThrottlingException|ProvisionedThroughputExceeded|backpressure|back-pressure|RejectedExecutionException|TaskRejectedException|RESOURCE_EXHAUSTED|ResourceExhausted|RequestLimitExceeded|congested|BufferOverflow}'
      - 'server is too busy'
      - '{server|too|broker|system} busy'
      - 'server is busy'
      - 'too many {requests|concurrent|in-flight|pending|outstanding|parts|tasks|queued|running}'
      - 'rate limit exceeded'
      - 'concurrency limit exceeded'
      - 'rate limited'
      - 'throttling request'
      - 'throttling writes'
      - 'request throttled'
      - 'request rejected'
      - 'request dropped'
      - 'load shedding'
      - 'load shed'
      - 'shedding load'
      - 'dropping requests'
      - 'rejecting {requests|request|writes|inserts|because}'
      - '{queue|buffer|backlog|mailbox|channel|sending_queue|journal} is full'
      - '{queue|buffer|backlog|mailbox|channel|inbox} full'
      - 'queue overflow'
      - 'buffer overflow'
      - 'queue length exceeded'
      - 'queue size exceeded'
      - 'back pressure'
      - '{backlog|quota|capacity|Rate|rate-limit|ratelimit} exceeded'
      - 'at capacity'
      - 'status code 429'
      - 'HTTP 429'
      - 'error code: 429'
      - 'rate limit reached'
      - 'answered 429'
      - 'responded with status 429'
      - 'rate limiting request'
      - 'rate limiting applied'
      - 'request rate limited'
      - 'concurrent insert requests are executed'
      - 'queue too deep'
      - 'queue is too deep'
      - 'device overload'
      - 'Mnesia overload'
      - 'system overload'
      - 'overload detected'
      - 'overload condition'
      - 'under heavy load'
      - 'under high load'
      - 'under too much load'
      - 'too much load'
      - 'in fail-fast'
      - 'dropped from queue'
      - 'rate limit reached'
      - 'queue limit reached'
      - 'concurrency limit reached'
      - 'in-flight limit'
      - 'server saturated'
      - 'is saturated'
      - 'request queue limit'
      - 'significantly slower than'
      - 'limit exceeded for'
      - 'start blocking producers'
      - 'blocking producers'
      - 'stalling inserts'
      - 'rate limit hit'
      - 'exceeded rate limit'
      - 'too many in flight'
      - 'too many pending requests'
      - 'too many outstanding requests'
      - 'concurrent requests exceeded'
      - 'request queue full'
      - 'work queue full'
      - 'task queue full'
      - '{request|work|task|service} queue is full'
      - 'backlog too large'
      - 'backlog is too large'
      - '{server|system|node|cluster} is overloaded'
      - 'rejected due to overload'
      - 'dropped due to overload'
      - 'load is too high'
      - 'load too high'
      - 'cannot keep up with'
      - 'can not keep up'
      - 'unable to keep up'
      - 'not keeping up'
      - 'queue is growing'
      - 'has too many data'
      - 'dropped due to backpressure'
      - 'queue is at capacity'
      - 'queue at capacity'
      - 'rejected because'
      - 'rejected: too many'
      - 'requests dropped'
      - 'exceeded queue'
      - 'threads are busy'
      - 'all workers are busy'
      - 'all threads busy'
      - 'all workers busy'
      - 'no free workers'
      - 'no idle workers'
      - 'no available workers'
      - 'no free threads'
      - 'utilization has reached'
      - 'has gone over <n>%'
      - '{server|service} under pressure'
      - 'ProvisionedThroughputExceededException'
    etcd:
      - 'etcdserver: too many requests'
      - 'server is likely overloaded'
    rabbitmq:
      - 'Publishers will be blocked'
      - 'credit flow'
    elasticsearch:
      - 'EsRejectedExecutionException'
      - 'es_rejected_execution_exception'
      - 'rejected execution of'
      - 'now throttling indexing'
    cassandra:
      - 'OverloadedException'
      - 'request rejected due to overload'
      - 'dropped in last <n> ms'
    kafka:
      - 'ThrottlingQuotaExceeded'
      - 'Local: Queue full'
    nats:
      - 'Slow Consumer Detected'
      - 'slow consumer'
    kubernetes:
      - 'client-side throttling'
      - 'due to client-side throttling'
      - 'the server has received too many requests'
    envoy:
      - 'overload manager'
      - 'upstream_rq_pending_overflow'
    tikv:
      - 'ServerIsBusy'
      - 'scheduler is busy'
      - 'raftstore is busy'
      - 'store is busy'
    cockroach:
      - 'admission queue'
      - 'IO threshold exceeded'
    minio:
      - 'SlowDown'
      - 'Please reduce your request rate'
    pulsar:
      - 'TooManyRequests'
    hadoop:
      - 'Server too busy - disconnecting'
      - 'CallQueueTooBigException'
    ceph:
      - 'slow ops, oldest one blocked'
    mqtt:
      - 'Outgoing messages are being dropped for client'
    redis:
      - 'scheduled to be closed ASAP for overcoming of output buffer limits'
      - 'closed for overcoming of output buffer limits'
    nginx:
      - 'limiting requests, excess'
      - 'limiting connections by zone'
  unless:
    - 'no load shedding will be performed'
    - 'Back-pressure is disabled'
    - 'lead to significant slowdown due to swapping'
    - 'Backpressure is disabled'
    - 'likely from slow disk'
    - '{RequestThrottler@|RequestThrottler:RequestThrottler|request_throttler|slowdown_writes_trigger|level0_slowdown}'
    - 'throttling is disabled'
    - 'overloaded method'
    - 'method overload'
    - 'not rate limited'
    - 'is deprecated'
    # An executor that was shut down also rejects work.
    - 'event executor terminated'
    - 'RejectedExecutionException ... {[Terminated|[Shutting down}'
    # A routine reason for a RocksDB flush.
    - 'reason: Write Buffer Full'
    - 'flush_reason ... Write Buffer Full'
  cases:
    says:
      - '{"level":"warn","active":6,"limit":6,"msg":"rejecting reservation, overloaded"}'
      - 'rpc error: code = ResourceExhausted desc = etcdserver: too many requests'
      - '[INF] 10.0.0.16:48766 - cid:38 - Slow Consumer Detected: WriteDeadline of 2s exceeded with 1 chunks of 3118 total bytes.'
      - '10:00:06 store: too many parts (300)'
      - '10:00:06 broker: broker busy, flow control for a while'
      - '10:00:06 gate: request dropped due to backpressure'
    silent:
      - 'java.util.concurrent.RejectedExecutionException: event executor terminated'
      - 'RejectedExecutionException: Task rejected from java.util.concurrent.ThreadPoolExecutor@1f[Terminated, pool size = 0, active threads = 0]'
      - '[event_listener/flush_completed] column family: default, job_id: 3, reason: Write Buffer Full'
      - 'INFO  ModularLoadManagerImpl - Only 1 broker available: no load shedding will be performed'
      - 'INFO  [main] DatabaseDescriptor.java:773 - Back-pressure is disabled with strategy null.'
      - 'Nodes started on local machine require more than 80% of physical RAM what can lead to significant slowdown due to swapping'
      - 'INFO: [10.0.0.1]:5701 [dev] [3.12.5] Backpressure is disabled'
      - 'INFO  [main:BlueThrottle@141] - Weighed connection throttling is disabled'
      - 'the request was processed in 12 ms'
      - '10:00:06 gate: fail-fast: true'
      - '10:00:06 store: level0_slowdown_writes_trigger 20'
      - '10:00:06 gate: at most 100 requests at a time'

- signal: cpu-starvation
  summary: A process gets too little CPU.
  tone: bad
  about: self
  phrases:
    any:
      - 'cpu starvation'
      - 'cpu throttling'
      - 'cpu saturation'
      - 'starved of cpu'
      - 'starved for cpu'
      - 'cpu is overloaded'
      - 'cpu usage is high'
      - 'high cpu usage'
      - 'cpu load is too high'
      - 'high load average'
      - 'thread starvation'
      - 'starvation detected'
      - 'NMI watchdog: BUG: soft lockup'
      - 'CPU#<n> stuck for'
      - 'hrtimer: interrupt took'
    akka:
      - 'Thread starvation or clock leap detected'
    orleans:
      - 'ThreadPool starvation'
    kubernetes:
      - 'CPUThrottlingHigh'
    erlang:
      - 'long_schedule'
    cockroach:
      - 'runnable goroutines'
  cases:
    says:
      - 'kernel: watchdog: BUG: soft lockup - CPU#2 stuck for 22s! [java:812]'
      - 'WARN HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=58s712ms).'
    silent:
      - 'setting maximum number of CPUs to 2'
      - 'cpu usage 12 %'

- signal: worker-held
  summary: One request has held a worker of an application server for too long, most often by waiting for another server.
  tone: bad
  about: self
  phrases:
    gunicorn:
      - 'WORKER TIMEOUT (pid'
    php:
      - 'child <n>, script ... {executing too slow|execution timed out} ('
    uwsgi:
      - 'HARAKIRI ON WORKER'
    mojolicious:
      - 'Worker <n> has no heartbeat (<n> seconds), restarting'
  cases:
    says:
      - '[2026-12-31 22:11:49 +0000] [10] [CRITICAL] WORKER TIMEOUT (pid:13)'
      - 'WARNING: [pool www] child 12, script ''/srv/app/index.php'' (request: "GET /index.php") executing too slow (5.487392 sec), logging'
      - 'Thu Dec 31 10:00:00 2026 - *** HARAKIRI ON WORKER 2 (pid: 14, try: 1) ***'
      - '[10] [error] Worker 14 has no heartbeat (15 seconds), restarting'
    silent:
      - 'worker timeout is set to 30 s'
      - 'NOTICE: [pool www] child 12 exited with code 0 after 310.2 seconds from start'
      - 'setting request body buffering size to 65536 bytes; harakiri = 30'

- signal: slow-operation
  summary: An operation took longer than it should.
  tone: bad
  about: self
  # Databases can log the duration of every statement. MongoDB and etcd call an operation slow from this one.
  least_ms: 100
  phrases:
    any:
      - 'took too long'
      - 'taking too long'
      - 'takes too long'
      - 'took longer than expected'
      - 'took longer than'
      - 'taking longer than'
      - 'is taking longer than'
      - 'slow {query|request|response|operation|transaction|command|statement|call|rpc|task|read|commit|apply|put|get|delete|update|insert|connection|downstream|upstream|sql|requests|queue|msg|message|bus}'
      - 'slow publisher confirm'
      - 'long running query'
      - 'long running transaction'
      - 'long-running query'
      - 'high latency'
      - 'exceeded latency'
      - 'latency is high'
      - 'exceeds latency threshold'
      - 'exceeded latency threshold'
      - 'loop time exceeded'
      - 'slow"'
      - 'is slow'
      - 'was slow'
      - 'took a long time'
      - 'taking a long time'
      - 'took unusually long'
      - 'is running slowly'
      - 'significantly slower'
      - 'reporting <n> slow ops'
      - '<n> slow requests (by'
    etcd:
      - 'apply request took too long...took":"<ms>"'
      - 'apply request took too long'
      - 'apply entries took too long'
      - 'request "<any>" took too long (<ms>) to execute'
      - 'read-only range request <any> took too long (<ms>) to execute'
      - 'took too long (<ms>) to execute'
      - 'waiting for ReadIndex response took too long'
      - 'duration":"<ms>","start"'
    postgres:
      - 'duration: <ms> {statement|execute|parse|bind}'
    mysql:
      - '# Query_time: <s>'
      - 'A long semaphore wait'
    cassandra:
      - 'operations were slow in the last'
    kubernetes:
      - '[SLOW]'
      - 'Trace[<n>]: [<ms>]'
      - '(total time: <ms>)'
      - 'PLEG is not healthy'
    elasticsearch:
      - 'cluster state applier task <any> took [<ms>]'
      - 'took [<ms>] which is above the warn threshold'
      - 'took[<ms>]'
    cockroach:
      - 'have been waiting <ms>'
      - 'slow range RPC'
      - 'slow latch acquire'
      - 'handle raft ready: <ms>'
    tikv:
      - '[SLOW_QUERY]'
      - 'slow-query'
      - 'get timestamp too slow'
      - 'handle-store-heartbeat too slow'
    redis:
      - 'latency spike'
    nats:
      - 'Readloop processing time: <ms>'
      - 'Internal subscription on <any> took too long'
    ceph:
      - 'slow request <s> seconds old'
    tarantool:
      - 'too long DELETE'
    hazelcast:
      - 'Slow operation detected'
    hadoop:
      - 'Slow ReadProcessor read fields took <ms>'
      - 'Slow waitForAckedSeqno took <ms>'
      - 'Slow BlockReceiver write packet to mirror took <ms>'
      - 'Took <ms> to send a batch of'
    kafka:
      - 'Exceptionally slow controller event <any> took <ms>'
    # The end of a slow query record; a verbose log reports every query as slow.
    mongodb:
      - '"workingMillis":<n>,"durationMillis":<ms>'
      - '"protocol":"op_msg","durationMillis":<ms>'
  unless:
    - 'lowering kernel.perf_event_max_sample_rate'
    - 'pleg has yet to be successful'
    - 'likely from slow disk'
    - 'slow log enabled'
    - 'slowlog'
    - 'slow_log'
    - 'slow disk'
    - 'Asynchronous AOF fsync'
    - 'slow query log'
    - 'slow query threshold'
  cases:
    says:
      - '{"level":"warn","msg":"apply request took too long","took":"1.882933291s","expected-duration":"100ms","prefix":"read-only range "}'
      - 'app@shop/psql LOG:  duration: 18035.039 ms  statement: BEGIN; LOCK TABLE stock IN ACCESS EXCLUSIVE MODE'
      - '{"level":"warn","statement":"UPDATE stock","durationMs":507,"msg":"slow query"}'
      - 'WARN org.apache.hadoop.hdfs.qjournal.client.QuorumJournalManager: Took 5230ms to send a batch of 3 edits (400 bytes) to remote journal 10.0.0.2:8485'
      - '10:00:06 store: append to log took a long time'
      - '"reslen":271,"protocol":"op_msg","durationMillis":171}}'
      - 'WARN [QuorumController id=1] Exceptionally slow controller event createTopics(77) took 4820 ms.'
      - 'W261122 10:00:06.284464 177 storage/store_raft.go:523  [n1,s1,r4/1:/System/tsd] handle raft ready: 1.2s [applied=1, batches=1, state_assertions=0]'
    silent:
      - 'kernel: perf: interrupt took too long (2543 > 2500), lowering kernel.perf_event_max_sample_rate to 78500'
      - '"Skipping pod synchronization" err="PLEG is not healthy: pleg has yet to be successful"'
      - 'opened backend db took 6.350823ms'
      - 'request completed durationMs=24'
      - '10:00:06 store: append to log took 2 ms'
      - 'INFO [QuorumController id=1] In the last 60000 ms period, 332 controller events were completed, which took an average of 12.38 ms each.'

- signal: hot-shard
  summary: One shard, partition, key or node takes most of the load.
  tone: bad
  about: either
  phrases:
    any:
      - 'hot {shard|partition|key|region|range|spot|node}'
      - '{read|write|shard|partition|key|region|range|tablet|load|detected} ... hotspot'
      - 'hotspot ... {detected|shard|partition|key|region|range|tablet|node}'
      - 'hot-spot'
      - 'skewed partition'
      - 'partition skew'
      - 'data skew'
      - 'unbalanced load'
      - 'load imbalance'
      - 'is receiving most of'
    cassandra:
      - 'Writing large partition'
      - 'Compacting large partition'
      - 'Compacting large row'
    tikv:
      - 'hot read region'
      - 'hot write region'
    cockroach:
      - 'load-based split'
    hbase:
      - 'RegionTooBusyException'
      - 'Region is too busy'
  unless:
    - '{HotSpot(TM)|OpenJDK|hotspot_pid|sun.jvm.hotspot|.hotspot.}'
    - 'HotSpot 64-Bit'
    - 'Java HotSpot'
    - 'hot {key|shard|partition|region} {detection|detector|scheduler} {enabled|started}'
  cases:
    says:
      - 'WARN  BigTableWriter.java:171 - Writing large partition shop/orders:42 (123.456MiB) to sstable'
      - 'scheduler: hot region 42 on store 3 takes 85 % of writes'
    silent:
      - 'Server environment:java.vm.name=Java HotSpot(TM) 64-Bit Server VM'
      - 'hot reload finished'
- signal: archive-failed
  summary: A database cannot archive its log, and so cannot remove it.
  tone: bad
  about: self
  phrases:
    postgres:
      - 'archive command failed with exit code'
      - 'archiving write-ahead log file ... failed too many times'
  cases:
    says:
      - 'LOG:  archive command failed with exit code 1'
      - 'WARNING:  archiving write-ahead log file "00000001000000000000000A" failed too many times, will try again later'
    silent:
      - 'LOG:  restored log file "00000001000000000000000A" from archive'
      - 'archive_command = test ! -f /archive/%f'
- signal: server-answer
  summary: The record is a server's error response, whichever node logged it.
  tone: neutral
  about: self
  phrases:
    any:
      # Mail: the status "mail system full" (RFC 3463).
      - '{451|452}...4.3.1'
    redis:
      - 'ERR max number of clients reached'
      - '{CLUSTERDOWN|MASTERDOWN|NOREPLICAS}'
      - 'OOM command not allowed'
      - 'MISCONF'
      - 'BUSY {Redis|Valkey} is busy running a script'
    etcd:
      - 'etcdserver: {no leader|leader changed}'
      - 'mvcc: database space exceeded'
    postgres:
      - 'reached maximum value of sequence'
      - 'sorry, too many clients already'
      - 'remaining connection slots are reserved'
      - 'no more connections allowed'
      - 'could not extend file'
      - 'could not resize shared memory segment'
      - 'out of shared memory'
      - 'invalid page in block'
      - 'terminating connection due to unexpected postmaster exit'
    mysql:
      - '{1040|ER_CON_COUNT_ERROR} ... too many connections'
      - '{1114|ER_RECORD_FILE_FULL} ... is full'
      - 'max_prepared_stmt_count statements'
      - 'WSREP has not yet prepared node'
      - 'Lock wait timeout exceeded; try restarting transaction'
      - '(167, "Out of range value'
      - 'Out of range value for column ''id'''
    kafka:
      - '{NotEnoughReplicasException|NOT_ENOUGH_REPLICAS|LeaderNotAvailableException|LEADER_NOT_AVAILABLE|KafkaStorageException}'
    cassandra:
      - 'cannot achieve consistency level'
      - 'not enough replicas available for query'
    elasticsearch:
      - '{cluster_block_exception|circuit_breaking_exception|master_not_discovered_exception|cluster_manager_not_discovered_exception}'
    consul:
      - 'Unexpected response code: 500 ... no cluster leader'
    hadoop:
      - 'could only be {replicated|written} to'
  cases:
    says:
      - 'CLUSTERDOWN The cluster is down'
      - 'ERROR 1040 (HY000): Too many connections'
      - 'OOM command not allowed when used memory > ''maxmemory''.'
      - 'etcdserver: mvcc: database space exceeded'
      - 'host mx1 said: 452 4.3.1 Insufficient system storage'
    silent:
      - 'accept failed: too many connections'
      - 'no leader at term 7; dropping proposal'
      - 'upgraded to 4.3.1, build 452'
      - 'java.lang.OutOfMemoryError: Java heap space'
      - 'No space left on device'

- signal: server-quoted
  summary: A client library quotes its server's response.
  tone: neutral
  about: self
  phrases:
    postgres:
      - 'PSQLException: {ERROR|FATAL}'
      - 'pq: <word>'
      - '{psycopg|psycopg2}.errors.<word>'
      - '(SQLSTATE <any>'
    mysql:
      - 'SQLSTATE[<any>'
      - 'message from server:'
    mongodb:
      - 'MongoServerError'
    redis:
      - '{ReplyError|JedisDataException|RedisCommandExecutionException}'
    docker:
      - 'Error response from daemon'
    any:
      - '{RemoteError|RemoteException|RemoteTraceback}'
      - 'The requested URL returned error:'
      - 'remote operation failed'
      - 'remote error: <word> error'
      - 'rpc error making call'
      - 'rpc error: {unable|failed} to'
      - 'server responded with an error'
    elasticsearch:
      - '"error":{"root_cause"'
    rabbitmq:
      - 'ChannelClosedByBroker'
    nats:
      - '"err_code":'
    couchdb:
      - 'rexi_EXIT'
    postfix:
      - '(host <any> said:'
    ruby:
      - '{Mysql2|Trilogy}::{Error|ProtocolError}: <word>'
  cases:
    says:
      - 'Mysql2::Error: Table ''shop.orders'' is full'
      - 'ensemble 7 member 0 failed: <RemoteError[1]:MemoryError()>'
      - 'org.postgresql.util.PSQLException: ERROR: out of memory'
      - 'panic: pq: nextval: reached maximum value of sequence "objects_id_seq" (2147483647)'
      - 'Data source rejected establishment of connection,  message from server: "Too many connections"'
      - 'W [client-rpc-fops_v2.c:669:client4_0_writev_cbk] 0-gv0-client-2: remote operation failed. [{errno=28}]'
      - 'status=deferred (host hub[10.0.0.3] said: 452 4.3.1 Insufficient system storage)'
    silent:
      - 'org.postgresql.util.PSQLException: The connection attempt failed.'
      - 'ERROR:  out of memory'
      - 'MongoNetworkError: connection 4 to db:27017 closed'

- signal: rate-limited
  summary: A provider rejected a call because of a rate limit.
  tone: neutral
  about: self
  phrases:
    any:
      - '{RateLimitError|StripeRateLimitError|rate_limit_error}'
      - '{does not indicate success:|Request failed with status code} 429'
      - '429 Client Error: Too Many Requests'
    openai:
      - 'Rate limit reached for'
    aws:
      - '{ThrottlingException|ProvisionedThroughputExceededException|RequestLimitExceeded}'
    github:
      - 'API rate limit exceeded for'
  unless:
    - '{insufficient_quota|You exceeded your current quota|Daily message quota exceeded}'
  cases:
    says:
      - 'RateLimitError: 429 Rate limit reached for gpt-4o in organization org-1 on requests per min (RPM): Limit 60'
      - 'ThrottlingException: Rate exceeded'
    silent:
      - 'RateLimitError: 429 You exceeded your current quota, please check your plan and billing details.'
      - 'rate limiter set to 100 requests a second'

- signal: limit-reached
  summary: A fixed limit was reached (ids, addresses, shards, series, objects), and nothing new is accepted.
  tone: bad
  about: self
  phrases:
    any:
      - '{no|no more} {ip|ipv4} addresses available'
      - 'no {available|free} {ip|ipv4} addresses'
      - '{maximum|max} number of {shards|partitions|series|fields|tables|queues|topics|consumers|indexes} {reached|exceeded}'
      - '{shard|partition|series|table|topic|index} limit {reached|exceeded}'
      - '{shards|partitions|fields|tables|queues|topics|consumers|indexes} limit {reached|exceeded}'
    postgres:
      - 'not accepting commands ... to avoid wraparound'
      - 'must be vacuumed within <n> transactions'
      - 'multixact "members" limit exceeded'
      - 'reached maximum value of sequence'
    mysql:
      - 'Failed to read auto-increment value from storage engine'
      - 'Duplicate entry ''{2147483647|4294967295}'' for key'
      - '(167, "Out of range value'
      - '167 (22003): Out of range value'
      # Most drivers omit the error number.
      - 'Out of range value for column ''id'''
    sqlserver:
      - 'Arithmetic overflow error converting IDENTITY'
    oracle:
      - 'ORA-08004'
    aws:
      - 'InsufficientFreeAddressesInSubnet'
      - '{VcpuLimitExceeded|InstanceLimitExceeded|ServiceQuotaExceededException}'
      - 'Daily message quota exceeded'
    docker:
      - 'could not find an available, non-overlapping IPv4 address pool'
      - 'all predefined address pools have been fully subnetted'
    dhcp:
      - 'no free leases'
    kubernetes:
      - 'is forbidden: exceeded quota'
      - 'failed to allocate a {serviceIP|nodePort}: range is full'
    elasticsearch:
      - 'this action would add ... shards, but this cluster currently has'
      - 'Limit of total fields'
    hadoop:
      - '{MaxDirectoryItemsExceededException|NSQuotaExceededException}'
    prometheus:
      - 'sample limit exceeded'
    mimir:
      - 'series limit of <n> exceeded'
    loki:
      - 'Maximum active stream limit exceeded'
    influxdb:
      - '{max-series-per-database|max-values-per-tag} limit exceeded'
    openai:
      - 'insufficient_quota'
      - 'You exceeded your current quota'
    anthropic:
      - 'credit balance is too low'
    rabbitmq:
      - 'queue limit in vhost ... is reached'
    zookeeper:
      - 'Quota exceeded: ... hardCountLimit'
    victoriametrics:
      - 'skip series <any> because -storage.{maxDailySeries|maxHourlySeries}'
  unless:
    - '<n>% of max-values-per-tag'
    - 'RESOURCE_EXHAUSTED ... current quota'
    - 'current quota ... RESOURCE_EXHAUSTED'
    - 'rate limit'
    - '{evicting|rolling over|rotating}'
  cases:
    says:
      - 'Mysql2::Error: Out of range value for column ''id'' at row 1'
      - 'ERROR:  nextval: reached maximum value of sequence "objects_id_seq" (2147483647)'
      - 'failed to allocate for range 0: no IP addresses available in range set: 10.42.1.1-10.42.1.254'
      - 'Validation Failed: 1: this action would add [16] shards, but this cluster currently has [993]/[1000] maximum normal shards open'
      - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "orders"'
      - 'pods "api-9wq2r" is forbidden: exceeded quota: compute-resources'
    silent:
      - 'LOG:  automatic aggressive vacuum to prevent wraparound of table "shop.public.orders"'
      - 'rate limit exceeded'
      - 'Duplicate entry ''88213'' for key ''PRIMARY'''
      - '214 IP addresses available in range set'
      - 'cluster.max_shards_per_node is 1000'
