/// <reference types="node" />

/** Starts real brokers in a child process. They exit with this process at the latest. */
export function startCluster(options?: ClusterOptions): Promise<Cluster>;

/** An awaited condition did not become true in time. */
export class WaitTimeout extends Error {}

export type Config = Record<string, string | number | boolean>;

export interface ClusterOptions {
  /** From 1 to 5; 3 by default. */
  brokers?: number;
  /** The topics that exist at the start of every test. */
  topics?: string[];
  /** The default partition count; 1 by default. */
  partitions?: number;
  /** Kafka broker settings. */
  config?: Config;
  /** A port for each broker; free ports by default. */
  ports?: number[];
  /** Also starts a schema registry. Application processes get its URL as SCHEMA_REGISTRY_URL. */
  schemaRegistry?: boolean;
  /** The clients' protocol; PLAINTEXT by default. SASL also enables ACLs. */
  security?: 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL';
  /** Adds a listener for containers, which reach this host by this name or IP address. */
  containerHost?: string;
}

/** Only for a cluster with SASL. */
export interface Credentials {
  /** The super user `test` (default), or `app`, which needs ACLs. */
  user?: 'test' | 'app';
  /** PLAIN by default. */
  mechanism?: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
}

export interface KafkaJsConfig {
  brokers: string[];
  ssl?: { ca: string[] };
  sasl?: { username: string; password: string }
    & ({ mechanism: 'plain' } | { mechanism: 'scram-sha-256' } | { mechanism: 'scram-sha-512' });
}

export interface Timeout {
  /** 60,000 by default, or 10,000 for a pipeline check. */
  timeoutMs?: number;
}

/** Data to write. A string is written as UTF-8. */
export type Data = string | Uint8Array | null;

/** A key, value or header that is not {@link Data} is written as JSON. */
export interface InputRecord {
  value: unknown;
  key?: unknown;
  /**
   * An object in which an array repeats the header (KafkaJS), a Map, or an array of `[name, value]`, `{ key, value }`
   * or `{ name: value }` (node-rdkafka).
   */
  headers?: Record<string, unknown> | Iterable<readonly [string | Buffer, unknown] | Record<string, unknown>>;
  partition?: number;
  timestamp?: number;
}

export interface CommittedRecord {
  key: Buffer | null;
  value: Buffer | null;
  /** In their original order, with repeats. `Object.fromEntries` keeps the last value of each name. */
  headers: Array<[string, Buffer | null]>;
  partition: number;
  offset: number;
  timestamp: number;
  /** With a schema registry, the value and the key that were written with a schema. */
  decoded?: any;
  decodedKey?: any;
  /** Why the value or the key could not be decoded. */
  decodeError?: string;
}

/** A request must match every field that is set. */
export interface Selectors {
  topic?: string;
  partition?: number;
  group?: string;
  clientId?: string;
  transactionalId?: string;
  broker?: Broker | number;
  /** The number of matching requests to ignore first. */
  skip?: number;
}

export interface RuleOptions extends Selectors {
  /** May be omitted if `error` or `delayMs` is set. */
  action?: 'error' | 'error_after' | 'lose_response' | 'disconnect' | 'delay' | 'hold' | 'count';
  /** A Kafka error name, such as `NOT_ENOUGH_REPLICAS`, a client's name for the error, or its code. */
  error?: string | number;
  delayMs?: number;
  /** How often the rule fires, or -1 for no limit. The default is 1, or -1 for `count`. */
  times?: number;
  /** Lets the test pass even if the rule never fires. */
  optional?: boolean;
}

export interface Rule {
  /** The number of requests on which the rule has taken effect. */
  fired(): Promise<number>;
  /** Waits until the rule has fired this many times; once by default. */
  wait(options?: Timeout & { times?: number }): Promise<void>;
  /** Ends the rule. Its held or delayed requests continue to the broker. */
  release(): Promise<void>;
  /** Ends the rule. Its held or delayed requests are dropped with their connections. */
  discard(): Promise<void>;
}

/** A broker, which keeps its address and data across restarts. */
export interface Broker {
  readonly id: number;
  readonly address: string;
  /** Kills the broker, like `kill -9`. */
  kill(): Promise<void>;
  /** Performs a controlled shutdown. */
  stop(): Promise<void>;
  /** Stops the broker if it is running, and starts it. Waits until it serves, if a majority is running. */
  restart(): Promise<void>;
  /** Freezes the broker until `resume`. Its connections stay open. */
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Cuts the broker off from the other brokers until `Cluster.heal`. Clients can still reach it. */
  isolate(): Promise<void>;
}

/**
 * An application process and its children. Its output appears in the report. The test fails if the process exits by
 * itself with a non-zero status, unless `wait` has returned that status.
 */
export interface Process {
  readonly name: string;
  /** Starts the process, unless it is running. */
  start(): Promise<void>;
  /**
   * Starts or resumes the process, waits for a request, and holds that request. Call `kill` or `pause` next. With
   * several clients, select by `clientId`.
   */
  runUntil(api: string, options?: Selectors & Timeout): Promise<void>;
  /** Sends SIGKILL, and discards the held request. */
  kill(): Promise<void>;
  /** Sends SIGSTOP. The held request stays held until `resume`. */
  pause(): Promise<void>;
  /** Sends SIGCONT, and releases the held request. */
  resume(): Promise<void>;
  /** Sends SIGTERM, releases the held request, and returns the exit status. */
  stop(options?: Timeout): Promise<number>;
  /** Waits until the process exits, and returns its status, or the negated number of the fatal signal. */
  wait(options?: Timeout): Promise<number>;
}

/** A function returns a record's id or a promise of it. Null or undefined ignores the record. */
export type Match = 'key' | 'value' | `header:${string}` | `json:${string}` | ((record: CommittedRecord) => unknown);

export interface PipelineOptions extends Timeout {
  /** Loss and duplicates by default. */
  checks?: Array<'loss' | 'duplicates' | 'order'>;
  /** Where a record has its id; `value` by default. */
  match?: Match;
  /** The same as `match` by default. */
  outputMatch?: Match;
}

export interface ProcessOptions {
  name?: string;
  /** Additional environment variables. Null or undefined removes a variable. */
  env?: Record<string, string | number | boolean | null | undefined>;
  cwd?: string;
}

export interface Cluster {
  /** The brokers' addresses, separated by commas. */
  readonly bootstrapServers: string;
  /** Serves a fresh snapshot of the page that {@link writePage} writes. */
  readonly pageUrl: string;
  /** Undefined without the `schemaRegistry` option. */
  readonly schemaRegistryUrl: string | undefined;
  /** The addresses for applications in containers, if `containerHost` is set. */
  readonly containerBootstrapServers: string | undefined;
  readonly brokers: Broker[];
  /** The connection settings for KafkaJS. */
  kafkajsConfig(credentials?: Credentials): KafkaJsConfig;
  /** The connection settings for Confluent's client and node-rdkafka. */
  librdkafkaConfig(credentials?: Credentials): Record<string, string>;
  /** Runs one test, verifies it, and resets the cluster. A failure's message includes the report. */
  run(test: (kafka: Cluster) => unknown): Promise<void>;
  /** Creates topics with up to three replicas, and waits until they have leaders. */
  createTopics(names: string | string[], options?: { partitions?: number; config?: Config }): Promise<void>;
  /** Writes records exactly once. With a duration, returns immediately and spreads the records over that time. */
  produce(topic: string, records: Array<Data | InputRecord>, options?: {
    durationMs?: number;
    /** Encodes each value with this subject's latest schema. */
    subject?: string;
  }): Promise<void>;
  /** Waits for at least `count` committed records, and returns all of them by partition and offset. */
  records(topic: string, options?: Timeout & { count?: number }): Promise<CommittedRecord[]>;
  /** Adds a fault rule for an API such as `Produce`, for any kind of `commit`, or with null for all requests. */
  fault(api: string | null, options: RuleOptions): Promise<Rule>;
  /** Waits for an election if the leader was killed or paused. */
  leaderOf(topic: string, partition?: number): Promise<Broker>;
  coordinatorOf(group: string): Promise<Broker>;
  /** Waits until a transactional producer has started. */
  transactionCoordinatorOf(transactionalId: string): Promise<Broker>;
  /** Returns the active KRaft controller. */
  controller(): Promise<Broker>;
  /** Elects another replica without stopping a broker, and returns the new leader. */
  moveLeader(topic: string, partition?: number, options?: { to?: Broker }): Promise<Broker>;
  /** Partitions the network between two sets of brokers. Clients can still reach all brokers. */
  partition(side: Broker[], otherSide: Broker[]): Promise<void>;
  /** Ends all network partitions. */
  heal(): Promise<void>;
  /** Ends the sessions of all members, or of the members with a client id. Returns their number. */
  expireMembers(group: string, options?: { clientId?: string }): Promise<number>;
  /** Injects random broker faults, and returns them. The seed repeats the schedule, but not the run. */
  injectFaults(durationMs: number, options?: { seed?: number }): Promise<string[]>;
  /** Waits until the group has finished rebalancing, with this many members or else at least one. */
  awaitStable(group: string, options?: Timeout & { members?: number }): Promise<void>;
  /** Waits until all input has been written, and the group has committed every record in the topic. */
  awaitConsumed(group: string, topic: string, options?: Timeout): Promise<void>;
  /** Checks that each input has an output, in any of the output topics. Call `awaitConsumed` first. */
  assertPipeline(input: string, output: string | string[], options?: PipelineOptions): Promise<void>;
  /** Writes an HTML page with the test's events, records and offsets to SEEDLOG_PAGE_DIR, and returns its path. */
  writePage(options?: { failure?: string; title?: string }): Promise<string>;
  /** Registers a schema with a fixed id; an AVRO schema by default. The schema survives resets. */
  preloadSchema(subject: string, id: number, schema: string | object,
    options?: { type?: 'AVRO' | 'JSON' | 'PROTOBUF' }): Promise<void>;
  /** Defines an application process, which gets KAFKA_BOOTSTRAP_SERVERS. It is not started yet. */
  process(command: string[], options?: ProcessOptions): Process;
  /** Returns the events that best explain a failure message, or all events of the test. */
  report(options?: { failure?: string; full?: boolean }): Promise<string>;
  /** Fails if a process has crashed, or a rule has never fired. */
  verify(): Promise<void>;
  /** Kills all processes, and removes all topics, groups, transactions, ACLs, rules and faults. */
  reset(): Promise<void>;
  /** Kills all processes and brokers, and deletes the brokers' data. */
  close(): Promise<void>;
  /** Closes the cluster at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}
