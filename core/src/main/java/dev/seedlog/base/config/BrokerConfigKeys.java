package dev.seedlog.base.config;

/** The broker configuration keys that Seedlog implements. The resource {@code keys.tsv} documents them. */
public final class BrokerConfigKeys {

    public static final ConfigKey ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MAX_MS =
            key("add.partitions.to.txn.retry.backoff.max.ms");
    public static final ConfigKey ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS =
            key("add.partitions.to.txn.retry.backoff.ms");
    public static final ConfigKey ADVERTISED_LISTENERS = key("advertised.listeners");
    public static final ConfigKey ALLOW_EVERYONE_IF_NO_ACL_FOUND = key("allow.everyone.if.no.acl.found");
    public static final ConfigKey ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_NUM =
            key("alter.log.dirs.replication.quota.window.num");
    public static final ConfigKey ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_SIZE_SECONDS =
            key("alter.log.dirs.replication.quota.window.size.seconds");
    public static final ConfigKey AUTHORIZER_CLASS_NAME = key("authorizer.class.name");
    public static final ConfigKey AUTO_CREATE_TOPICS_ENABLE = key("auto.create.topics.enable");
    public static final ConfigKey AUTO_LEADER_REBALANCE_ENABLE = key("auto.leader.rebalance.enable");
    public static final ConfigKey BROKER_HEARTBEAT_INTERVAL_MS = key("broker.heartbeat.interval.ms");
    public static final ConfigKey BROKER_ID = key("broker.id");
    public static final ConfigKey BROKER_RACK = key("broker.rack");
    public static final ConfigKey BROKER_SESSION_TIMEOUT_MS = key("broker.session.timeout.ms");
    public static final ConfigKey CONNECTIONS_MAX_IDLE_MS = key("connections.max.idle.ms");
    public static final ConfigKey CONNECTIONS_MAX_REAUTH_MS = key("connections.max.reauth.ms");
    public static final ConfigKey CONNECTION_FAILED_AUTHENTICATION_DELAY_MS =
            key("connection.failed.authentication.delay.ms");
    public static final ConfigKey CONTROLLED_SHUTDOWN_ENABLE = key("controlled.shutdown.enable");
    public static final ConfigKey CONTROLLER_LISTENER_NAMES = key("controller.listener.names");
    public static final ConfigKey CONTROLLER_QUORUM_APPEND_LINGER_MS = key("controller.quorum.append.linger.ms");
    public static final ConfigKey CONTROLLER_QUORUM_AUTO_JOIN_ENABLE = key("controller.quorum.auto.join.enable");
    public static final ConfigKey CONTROLLER_QUORUM_BOOTSTRAP_SERVERS = key("controller.quorum.bootstrap.servers");
    public static final ConfigKey CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS =
            key("controller.quorum.election.backoff.max.ms");
    public static final ConfigKey CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS = key("controller.quorum.election.timeout.ms");
    public static final ConfigKey CONTROLLER_QUORUM_FETCH_MAX_BYTES = key("controller.quorum.fetch.max.bytes");
    public static final ConfigKey CONTROLLER_QUORUM_FETCH_SNAPSHOT_MAX_BYTES =
            key("controller.quorum.fetch.snapshot.max.bytes");
    public static final ConfigKey CONTROLLER_QUORUM_FETCH_TIMEOUT_MS = key("controller.quorum.fetch.timeout.ms");
    public static final ConfigKey CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS = key("controller.quorum.request.timeout.ms");
    public static final ConfigKey CONTROLLER_QUORUM_RETRY_BACKOFF_MS = key("controller.quorum.retry.backoff.ms");
    public static final ConfigKey CONTROLLER_QUORUM_VOTERS = key("controller.quorum.voters");
    public static final ConfigKey CONTROLLER_QUOTA_WINDOW_NUM = key("controller.quota.window.num");
    public static final ConfigKey CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS =
            key("controller.quota.window.size.seconds");
    public static final ConfigKey CORDONED_LOG_DIRS = key("cordoned.log.dirs");
    public static final ConfigKey DEFAULT_REPLICATION_FACTOR = key("default.replication.factor");
    public static final ConfigKey DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS =
            key("delegation.token.expiry.check.interval.ms");
    public static final ConfigKey DELEGATION_TOKEN_EXPIRY_TIME_MS = key("delegation.token.expiry.time.ms");
    public static final ConfigKey DELEGATION_TOKEN_MAX_LIFETIME_MS = key("delegation.token.max.lifetime.ms");
    public static final ConfigKey DELEGATION_TOKEN_SECRET_KEY = key("delegation.token.secret.key");
    public static final ConfigKey DELETE_TOPIC_ENABLE = key("delete.topic.enable");
    public static final ConfigKey EARLY_START_LISTENERS = key("early.start.listeners");
    public static final ConfigKey ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE =
            key("errors.deadletterqueue.auto.create.topics.enable");
    public static final ConfigKey ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX =
            key("errors.deadletterqueue.topic.name.prefix");
    public static final ConfigKey FETCH_MAX_BYTES = key("fetch.max.bytes");
    public static final ConfigKey FOLLOWER_FETCH_LAST_TIERED_OFFSET_ENABLE =
            key("follower.fetch.last.tiered.offset.enable");
    public static final ConfigKey FOLLOWER_REPLICATION_THROTTLED_RATE = key("follower.replication.throttled.rate");
    public static final ConfigKey GROUP_CONSUMER_ASSIGNORS = key("group.consumer.assignors");
    public static final ConfigKey GROUP_CONSUMER_MAX_SIZE = key("group.consumer.max.size");
    public static final ConfigKey GROUP_CONSUMER_MIGRATION_POLICY = key("group.consumer.migration.policy");
    public static final ConfigKey GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS =
            key("group.consumer.regex.refresh.interval.ms");
    public static final ConfigKey GROUP_COORDINATOR_REBALANCE_PROTOCOLS = key("group.coordinator.rebalance.protocols");
    public static final ConfigKey GROUP_INITIAL_REBALANCE_DELAY_MS = key("group.initial.rebalance.delay.ms");
    public static final ConfigKey GROUP_MAX_SESSION_TIMEOUT_MS = key("group.max.session.timeout.ms");
    public static final ConfigKey GROUP_MAX_SIZE = key("group.max.size");
    public static final ConfigKey GROUP_MIN_SESSION_TIMEOUT_MS = key("group.min.session.timeout.ms");
    public static final ConfigKey GROUP_SHARE_INITIALIZE_RETRY_INTERVAL_MS =
            key("group.share.initialize.retry.interval.ms");
    public static final ConfigKey GROUP_SHARE_MAX_SHARE_SESSIONS = key("group.share.max.share.sessions");
    public static final ConfigKey INITIAL_BROKER_REGISTRATION_TIMEOUT_MS =
            key("initial.broker.registration.timeout.ms");
    public static final ConfigKey INTER_BROKER_LISTENER_NAME = key("inter.broker.listener.name");
    public static final ConfigKey LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS =
            key("leader.imbalance.check.interval.seconds");
    public static final ConfigKey LEADER_REPLICATION_THROTTLED_RATE = key("leader.replication.throttled.rate");
    public static final ConfigKey LISTENER_SECURITY_PROTOCOL_MAP = key("listener.security.protocol.map");
    public static final ConfigKey LISTENERS = key("listeners");
    public static final ConfigKey LOG_CLEANER_BACKOFF_MS = key("log.cleaner.backoff.ms");
    public static final ConfigKey LOG_CLEANER_DEDUPE_BUFFER_SIZE = key("log.cleaner.dedupe.buffer.size");
    public static final ConfigKey LOG_CLEANER_ENABLE = key("log.cleaner.enable");
    public static final ConfigKey LOG_CLEANER_IO_BUFFER_LOAD_FACTOR = key("log.cleaner.io.buffer.load.factor");
    public static final ConfigKey LOG_CLEANER_IO_MAX_BYTES_PER_SECOND = key("log.cleaner.io.max.bytes.per.second");
    public static final ConfigKey LOG_DIR = key("log.dir");
    public static final ConfigKey LOG_DIRS = key("log.dirs");
    public static final ConfigKey LOG_FLUSH_INTERVAL_MESSAGES = key("log.flush.interval.messages");
    public static final ConfigKey LOG_FLUSH_INTERVAL_MS = key("log.flush.interval.ms");
    public static final ConfigKey LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS =
            key("log.flush.offset.checkpoint.interval.ms");
    public static final ConfigKey LOG_FLUSH_SCHEDULER_INTERVAL_MS = key("log.flush.scheduler.interval.ms");
    public static final ConfigKey LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS =
            key("log.flush.start.offset.checkpoint.interval.ms");
    public static final ConfigKey LOG_INDEX_INTERVAL_BYTES = key("log.index.interval.bytes");
    public static final ConfigKey LOG_INDEX_SIZE_MAX_BYTES = key("log.index.size.max.bytes");
    public static final ConfigKey LOG_LOCAL_RETENTION_BYTES = key("log.local.retention.bytes");
    public static final ConfigKey LOG_LOCAL_RETENTION_MS = key("log.local.retention.ms");
    public static final ConfigKey LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS = key("log.message.timestamp.after.max.ms");
    public static final ConfigKey LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS = key("log.message.timestamp.before.max.ms");
    public static final ConfigKey LOG_MESSAGE_TIMESTAMP_TYPE = key("log.message.timestamp.type");
    public static final ConfigKey LOG_RETENTION_CHECK_INTERVAL_MS = key("log.retention.check.interval.ms");
    public static final ConfigKey LOG_ROLL_HOURS = key("log.roll.hours");
    public static final ConfigKey LOG_ROLL_JITTER_HOURS = key("log.roll.jitter.hours");
    public static final ConfigKey LOG_ROLL_JITTER_MS = key("log.roll.jitter.ms");
    public static final ConfigKey LOG_ROLL_MS = key("log.roll.ms");
    public static final ConfigKey LOG_SEGMENT_BYTES = key("log.segment.bytes");
    public static final ConfigKey LOG_SEGMENT_DELETE_DELAY_MS = key("log.segment.delete.delay.ms");
    public static final ConfigKey MAX_CONNECTION_CREATION_RATE = key("max.connection.creation.rate");
    public static final ConfigKey MAX_CONNECTIONS = key("max.connections");
    public static final ConfigKey MAX_CONNECTIONS_PER_IP = key("max.connections.per.ip");
    public static final ConfigKey MAX_CONNECTIONS_PER_IP_OVERRIDES = key("max.connections.per.ip.overrides");
    public static final ConfigKey MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS =
            key("max.incremental.fetch.session.cache.slots");
    public static final ConfigKey MAX_REQUEST_PARTITION_SIZE_LIMIT = key("max.request.partition.size.limit");
    public static final ConfigKey MESSAGE_MAX_BYTES = key("message.max.bytes");
    public static final ConfigKey METADATA_LOG_DIR = key("metadata.log.dir");
    public static final ConfigKey METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS =
            key("metadata.log.max.record.bytes.between.snapshots");
    public static final ConfigKey METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS = key("metadata.log.max.snapshot.interval.ms");
    public static final ConfigKey METADATA_LOG_SEGMENT_BYTES = key("metadata.log.segment.bytes");
    public static final ConfigKey METADATA_LOG_SEGMENT_MS = key("metadata.log.segment.ms");
    public static final ConfigKey METADATA_MAX_IDLE_INTERVAL_MS = key("metadata.max.idle.interval.ms");
    public static final ConfigKey METADATA_MAX_RETENTION_BYTES = key("metadata.max.retention.bytes");
    public static final ConfigKey METADATA_MAX_RETENTION_MS = key("metadata.max.retention.ms");
    public static final ConfigKey MIN_INSYNC_REPLICAS = key("min.insync.replicas");
    public static final ConfigKey NODE_ID = key("node.id");
    public static final ConfigKey NUM_PARTITIONS = key("num.partitions");
    public static final ConfigKey NUM_REPLICA_ALTER_LOG_DIRS_THREADS = key("num.replica.alter.log.dirs.threads");
    public static final ConfigKey NUM_REPLICA_FETCHERS = key("num.replica.fetchers");
    public static final ConfigKey OFFSETS_RETENTION_CHECK_INTERVAL_MS = key("offsets.retention.check.interval.ms");
    public static final ConfigKey OFFSETS_RETENTION_MINUTES = key("offsets.retention.minutes");
    public static final ConfigKey OFFSET_METADATA_MAX_BYTES = key("offset.metadata.max.bytes");
    public static final ConfigKey OFFSETS_COMMIT_TIMEOUT_MS = key("offsets.commit.timeout.ms");
    public static final ConfigKey OFFSETS_LOAD_BUFFER_SIZE = key("offsets.load.buffer.size");
    public static final ConfigKey OFFSETS_TOPIC_COMPRESSION_CODEC = key("offsets.topic.compression.codec");
    public static final ConfigKey OFFSETS_TOPIC_NUM_PARTITIONS = key("offsets.topic.num.partitions");
    public static final ConfigKey OFFSETS_TOPIC_REPLICATION_FACTOR = key("offsets.topic.replication.factor");
    public static final ConfigKey OFFSETS_TOPIC_SEGMENT_BYTES = key("offsets.topic.segment.bytes");
    public static final ConfigKey PROCESS_ROLES = key("process.roles");
    public static final ConfigKey PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS =
            key("producer.id.expiration.check.interval.ms");
    public static final ConfigKey PRODUCER_ID_EXPIRATION_MS = key("producer.id.expiration.ms");
    public static final ConfigKey QUEUED_MAX_REQUEST_BYTES = key("queued.max.request.bytes");
    public static final ConfigKey QUEUED_MAX_REQUESTS = key("queued.max.requests");
    public static final ConfigKey QUOTA_WINDOW_NUM = key("quota.window.num");
    public static final ConfigKey QUOTA_WINDOW_SIZE_SECONDS = key("quota.window.size.seconds");
    public static final ConfigKey REMOTE_FETCH_MAX_WAIT_MS = key("remote.fetch.max.wait.ms");
    public static final ConfigKey REMOTE_LIST_OFFSETS_REQUEST_TIMEOUT_MS =
            key("remote.list.offsets.request.timeout.ms");
    public static final ConfigKey REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND =
            key("remote.log.manager.copy.max.bytes.per.second");
    public static final ConfigKey REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM =
            key("remote.log.manager.copy.quota.window.num");
    public static final ConfigKey REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS =
            key("remote.log.manager.copy.quota.window.size.seconds");
    public static final ConfigKey REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND =
            key("remote.log.manager.fetch.max.bytes.per.second");
    public static final ConfigKey REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM =
            key("remote.log.manager.fetch.quota.window.num");
    public static final ConfigKey REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS =
            key("remote.log.manager.fetch.quota.window.size.seconds");
    public static final ConfigKey REMOTE_LOG_MANAGER_TASK_INTERVAL_MS = key("remote.log.manager.task.interval.ms");
    public static final ConfigKey REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MAX_MS =
            key("remote.log.manager.task.retry.backoff.max.ms");
    public static final ConfigKey REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MS =
            key("remote.log.manager.task.retry.backoff.ms");
    public static final ConfigKey REMOTE_LOG_STORAGE_SYSTEM_ENABLE = key("remote.log.storage.system.enable");
    public static final ConfigKey REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND =
            key("replica.alter.log.dirs.io.max.bytes.per.second");
    public static final ConfigKey REPLICA_FETCH_BACKOFF_MS = key("replica.fetch.backoff.ms");
    public static final ConfigKey REPLICA_FETCH_MAX_BYTES = key("replica.fetch.max.bytes");
    public static final ConfigKey REPLICA_FETCH_MIN_BYTES = key("replica.fetch.min.bytes");
    public static final ConfigKey REPLICA_FETCH_RESPONSE_MAX_BYTES = key("replica.fetch.response.max.bytes");
    public static final ConfigKey REPLICA_FETCH_WAIT_MAX_MS = key("replica.fetch.wait.max.ms");
    public static final ConfigKey REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS =
            key("replica.high.watermark.checkpoint.interval.ms");
    public static final ConfigKey REPLICA_LAG_TIME_MAX_MS = key("replica.lag.time.max.ms");
    public static final ConfigKey REPLICA_SELECTOR_CLASS = key("replica.selector.class");
    public static final ConfigKey REPLICA_SOCKET_TIMEOUT_MS = key("replica.socket.timeout.ms");
    public static final ConfigKey REPLICATION_QUOTA_WINDOW_NUM = key("replication.quota.window.num");
    public static final ConfigKey REPLICATION_QUOTA_WINDOW_SIZE_SECONDS =
            key("replication.quota.window.size.seconds");
    public static final ConfigKey SASL_ENABLED_MECHANISMS = key("sasl.enabled.mechanisms");
    public static final ConfigKey SASL_JAAS_CONFIG = key("sasl.jaas.config");
    public static final ConfigKey SASL_LOGIN_CONNECT_TIMEOUT_MS = key("sasl.login.connect.timeout.ms");
    public static final ConfigKey SASL_LOGIN_READ_TIMEOUT_MS = key("sasl.login.read.timeout.ms");
    public static final ConfigKey SASL_LOGIN_RETRY_BACKOFF_MAX_MS = key("sasl.login.retry.backoff.max.ms");
    public static final ConfigKey SASL_LOGIN_RETRY_BACKOFF_MS = key("sasl.login.retry.backoff.ms");
    public static final ConfigKey SASL_MECHANISM_CONTROLLER_PROTOCOL = key("sasl.mechanism.controller.protocol");
    public static final ConfigKey SASL_MECHANISM_INTER_BROKER_PROTOCOL = key("sasl.mechanism.inter.broker.protocol");
    public static final ConfigKey SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE =
            key("sasl.oauthbearer.allow.unverified.audience");
    public static final ConfigKey SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER =
            key("sasl.oauthbearer.allow.unverified.issuer");
    public static final ConfigKey SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS = key("sasl.oauthbearer.clock.skew.seconds");
    public static final ConfigKey SASL_OAUTHBEARER_EXPECTED_AUDIENCE = key("sasl.oauthbearer.expected.audience");
    public static final ConfigKey SASL_OAUTHBEARER_EXPECTED_ISSUER = key("sasl.oauthbearer.expected.issuer");
    public static final ConfigKey SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS =
            key("sasl.oauthbearer.jwks.endpoint.refresh.ms");
    public static final ConfigKey SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS =
            key("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms");
    public static final ConfigKey SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS =
            key("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms");
    public static final ConfigKey SASL_OAUTHBEARER_JWKS_ENDPOINT_URL = key("sasl.oauthbearer.jwks.endpoint.url");
    public static final ConfigKey SASL_OAUTHBEARER_SCOPE_CLAIM_NAME = key("sasl.oauthbearer.scope.claim.name");
    public static final ConfigKey SASL_OAUTHBEARER_SUB_CLAIM_NAME = key("sasl.oauthbearer.sub.claim.name");
    public static final ConfigKey SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID =
            key("sasl.oauthbearer.client.credentials.client.id");
    public static final ConfigKey SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET =
            key("sasl.oauthbearer.client.credentials.client.secret");
    public static final ConfigKey SASL_OAUTHBEARER_SCOPE = key("sasl.oauthbearer.scope");
    public static final ConfigKey SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL = key("sasl.oauthbearer.token.endpoint.url");
    public static final ConfigKey SASL_SERVER_MAX_RECEIVE_SIZE = key("sasl.server.max.receive.size");
    public static final ConfigKey SECURITY_INTER_BROKER_PROTOCOL = key("security.inter.broker.protocol");
    public static final ConfigKey SEEDLOG_BALANCER_AUTO_ENABLE = key("seedlog.balancer.auto.enable");
    public static final ConfigKey SEEDLOG_BALANCER_DEAD_BROKER_TIMEOUT_MS =
            key("seedlog.balancer.dead.broker.timeout.ms");
    public static final ConfigKey SEEDLOG_BALANCER_MAX_DISK_PERCENT = key("seedlog.balancer.max.disk.percent");
    public static final ConfigKey SEEDLOG_BALANCER_MAX_REASSIGNMENTS_PER_BROKER =
            key("seedlog.balancer.max.reassignments.per.broker");
    public static final ConfigKey SEEDLOG_BALANCER_THROTTLE_BYTES_PER_SECOND =
            key("seedlog.balancer.throttle.bytes.per.second");
    public static final ConfigKey SEEDLOG_BROKER_MAX_REPLICAS = key("seedlog.broker.max.replicas");
    public static final ConfigKey SEEDLOG_CLUSTER_ID = key("seedlog.cluster.id");
    public static final ConfigKey SEEDLOG_DIRECTORY_EPOCH_INTERVAL_MS = key("seedlog.directory.epoch.interval.ms");
    public static final ConfigKey SEEDLOG_DISK_RESERVE_BYTES = key("seedlog.disk.reserve.bytes");
    public static final ConfigKey SEEDLOG_FILE_ACCESS = key("seedlog.file.access");
    public static final ConfigKey SEEDLOG_FORMAT_SCRAM_CREDENTIALS = key("seedlog.format.scram.credentials");
    public static final ConfigKey SEEDLOG_FSYNC_ACKS = key("seedlog.fsync.acks");
    public static final ConfigKey SEEDLOG_FSYNC_TIMEOUT_MS = key("seedlog.fsync.timeout.ms");
    public static final ConfigKey SEEDLOG_GROUP_STATE_MAX_BYTES = key("seedlog.group.state.max.bytes");
    public static final ConfigKey SEEDLOG_INTERNAL_TOPICS_WRITABLE = key("seedlog.internal.topics.writable");
    public static final ConfigKey SEEDLOG_LOG_COMPARISON_TIMEOUT_MS = key("seedlog.log.comparison.timeout.ms");
    public static final ConfigKey SEEDLOG_LOG_OPEN_FILES = key("seedlog.log.open.files");
    public static final ConfigKey SEEDLOG_AUDIT_LOG_DIR = key("seedlog.audit.log.dir");
    public static final ConfigKey SEEDLOG_AUDIT_LOG_FILE_BYTES = key("seedlog.audit.log.file.bytes");
    public static final ConfigKey SEEDLOG_AUTHENTICATION_TIMEOUT_MS = key("seedlog.authentication.timeout.ms");
    public static final ConfigKey SEEDLOG_MAX_OPEN_FILES = key("seedlog.max.open.files");
    public static final ConfigKey SEEDLOG_METADATA_MAX_BYTES = key("seedlog.metadata.max.bytes");
    public static final ConfigKey SEEDLOG_METRICS_HOST = key("seedlog.metrics.host");
    public static final ConfigKey SEEDLOG_METRICS_PARTITIONS = key("seedlog.metrics.partitions");
    public static final ConfigKey SEEDLOG_METRICS_PORT = key("seedlog.metrics.port");
    public static final ConfigKey SEEDLOG_PRODUCER_STATE_MAX_BYTES = key("seedlog.producer.state.max.bytes");
    public static final ConfigKey SEEDLOG_REMOTE_CACHE_BYTES = key("seedlog.remote.cache.bytes");
    public static final ConfigKey SEEDLOG_REMOTE_CHUNK_BYTES = key("seedlog.remote.chunk.bytes");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_ACCESS_KEY_ID = key("seedlog.remote.storage.access.key.id");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_ADOPT = key("seedlog.remote.storage.adopt");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_ENDPOINT = key("seedlog.remote.storage.endpoint");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_REGION = key("seedlog.remote.storage.region");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_SECRET_ACCESS_KEY =
            key("seedlog.remote.storage.secret.access.key");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_TIMEOUT_MS = key("seedlog.remote.storage.timeout.ms");
    public static final ConfigKey SEEDLOG_REMOTE_STORAGE_URL = key("seedlog.remote.storage.url");
    public static final ConfigKey SEEDLOG_REMOTE_SWEEP_INTERVAL_MS = key("seedlog.remote.sweep.interval.ms");
    public static final ConfigKey SEEDLOG_REQUEST_RECEIVE_TIMEOUT_MS = key("seedlog.request.receive.timeout.ms");
    public static final ConfigKey SEEDLOG_RESPONSE_SEND_TIMEOUT_MS = key("seedlog.response.send.timeout.ms");
    public static final ConfigKey SEEDLOG_SCRUB_BYTES_PER_SECOND = key("seedlog.scrub.bytes.per.second");
    public static final ConfigKey SEEDLOG_SCRUB_PAUSE_MS = key("seedlog.scrub.pause.ms");
    public static final ConfigKey SEEDLOG_QUARANTINE_MAX_BYTES = key("seedlog.quarantine.max.bytes");
    public static final ConfigKey SEEDLOG_SHARDS = key("seedlog.shards");
    public static final ConfigKey SEEDLOG_SHARE_STATE_MAX_BYTES = key("seedlog.share.state.max.bytes");
    public static final ConfigKey SEEDLOG_TRANSACTION_STATE_MAX_BYTES = key("seedlog.transaction.state.max.bytes");
    public static final ConfigKey SEEDLOG_EVENT_LOOP_MAX_WORK = key("seedlog.event.loop.max.work");
    public static final ConfigKey SERVER_MAX_STARTUP_TIME_MS = key("server.max.startup.time.ms");
    public static final ConfigKey SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS =
            key("share.coordinator.cold.partition.snapshot.interval.ms");
    public static final ConfigKey SHARE_COORDINATOR_LOAD_BUFFER_SIZE = key("share.coordinator.load.buffer.size");
    public static final ConfigKey SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT =
            key("share.coordinator.snapshot.update.records.per.snapshot");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC =
            key("share.coordinator.state.topic.compression.codec");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR = key("share.coordinator.state.topic.min.isr");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS =
            key("share.coordinator.state.topic.num.partitions");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS =
            key("share.coordinator.state.topic.prune.interval.ms");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR =
            key("share.coordinator.state.topic.replication.factor");
    public static final ConfigKey SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES =
            key("share.coordinator.state.topic.segment.bytes");
    public static final ConfigKey SHARE_COORDINATOR_WRITE_TIMEOUT_MS = key("share.coordinator.write.timeout.ms");
    public static final ConfigKey SOCKET_CONNECTION_SETUP_TIMEOUT_MS = key("socket.connection.setup.timeout.ms");
    public static final ConfigKey SOCKET_LISTEN_BACKLOG_SIZE = key("socket.listen.backlog.size");
    public static final ConfigKey SOCKET_RECEIVE_BUFFER_BYTES = key("socket.receive.buffer.bytes");
    public static final ConfigKey SOCKET_REQUEST_MAX_BYTES = key("socket.request.max.bytes");
    public static final ConfigKey SOCKET_SEND_BUFFER_BYTES = key("socket.send.buffer.bytes");
    public static final ConfigKey SUPER_USERS = key("super.users");
    public static final ConfigKey TELEMETRY_MAX_BYTES = key("telemetry.max.bytes");
    public static final ConfigKey TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS =
            key("transaction.abort.timed.out.transaction.cleanup.interval.ms");
    public static final ConfigKey TRANSACTION_MAX_TIMEOUT_MS = key("transaction.max.timeout.ms");
    public static final ConfigKey TRANSACTION_PARTITION_VERIFICATION_ENABLE =
            key("transaction.partition.verification.enable");
    public static final ConfigKey TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS =
            key("transaction.remove.expired.transaction.cleanup.interval.ms");
    public static final ConfigKey TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE =
            key("transaction.state.log.load.buffer.size");
    public static final ConfigKey TRANSACTION_STATE_LOG_MIN_ISR = key("transaction.state.log.min.isr");
    public static final ConfigKey TRANSACTION_STATE_LOG_NUM_PARTITIONS = key("transaction.state.log.num.partitions");
    public static final ConfigKey TRANSACTION_STATE_LOG_REPLICATION_FACTOR =
            key("transaction.state.log.replication.factor");
    public static final ConfigKey TRANSACTION_STATE_LOG_SEGMENT_BYTES = key("transaction.state.log.segment.bytes");
    public static final ConfigKey TRANSACTIONAL_ID_EXPIRATION_MS = key("transactional.id.expiration.ms");
    public static final ConfigKey UNCLEAN_LEADER_ELECTION_INTERVAL_MS = key("unclean.leader.election.interval.ms");

    private BrokerConfigKeys() {
    }

    private static ConfigKey key(String name) {
        return ConfigDefinition.BROKER.key(name);
    }
}
