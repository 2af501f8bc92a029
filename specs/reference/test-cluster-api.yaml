openapi: 3.1.0
info:
  title: seedlog test-cluster
  version: 0.1.0
  description: >
    Every operation is a POST request with a JSON object of at most 16 MiB, and returns a JSON object. Unknown fields
    are rejected. The server's URL is in the first line that the command prints.
security: [{}, { token: [] }]
paths:
  /cluster:
    post:
      summary: Returns the brokers' addresses, and the clients' security settings.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  bootstrap_servers: { type: string }
                  schema_registry_url: { type: [string, "null"], description: "Null without --schema-registry." }
                  container_bootstrap_servers: { type: string, description: "Only with --container-host." }
                  security:
                    type: object
                    properties:
                      protocol: { enum: [PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL] }
                      ca_pem: { type: string, description: "With TLS, the CA certificate that clients must trust." }
                      ca_file: { type: string, description: "A file with ca_pem, which exists while the cluster runs." }
                      passwords:
                        type: object
                        additionalProperties: { type: string }
                        description: With SASL, the PLAIN and SCRAM passwords of the super user test and the user app.
                  brokers: { type: array, items: { $ref: "#/components/schemas/Broker" } }
        default: { $ref: "#/components/responses/Error" }
  /reset:
    post:
      summary: Removes all topics, groups, transactions, ACLs, rules, faults and events. Recreates the --topic topics.
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /topics/create:
    post:
      summary: Creates a topic with up to three replicas, and waits until it has leaders.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string }
                partitions: { type: integer, minimum: 1, description: "The default is --partitions." }
                config: { type: object, description: "Topic settings, such as cleanup.policy." }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /schemas/preload:
    post:
      summary: Adds a schema with a fixed id to the schema registry. The schema survives resets.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [subject, id, schema]
              properties:
                subject: { type: string }
                id: { type: integer, minimum: 1 }
                type: { type: string, enum: [AVRO, JSON, PROTOBUF], default: AVRO }
                schema: { type: string }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /records/write:
    post:
      summary: Writes records exactly once and in order. Fault rules do not apply.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [topic, records]
              properties:
                topic: { type: string }
                records: { type: array, items: { $ref: "#/components/schemas/Record" } }
                subject: { type: string, description: "Encodes each value, which is JSON, with this subject's schema." }
                duration_ms: { type: integer, description: "Spreads the records over this time, in the background." }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /records/read:
    post:
      summary: Returns all committed records by partition and offset, ignoring retention and compaction.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [topic]
              properties:
                topic: { type: string }
                count: { type: integer, default: 0, description: "The number of records to wait for." }
                timeout_ms: { type: integer, minimum: 0, default: 60000 }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  records: { type: array, items: { $ref: "#/components/schemas/Record" } }
        default: { $ref: "#/components/responses/Error" }
  /pipeline/check:
    post:
      summary: Waits until all input is written and has an output, and compares the input with the output.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [input, output]
              properties:
                input: { type: string }
                output: { type: [string, array], items: { type: string }, description: "One or more topics." }
                match: { type: string, default: value, description: "key, value, header:NAME or json:PATH." }
                output_match: { type: string, description: "The default is the value of match." }
                input_ids: { type: object, description: "Replaces match. Maps the position of every input, such as
                  orders-0@8, to its id or null. A missing position causes status 504." }
                output_ids: { type: object, description: "Replaces output_match. Outputs that it omits are ignored." }
                checks: { type: array, items: { enum: [loss, duplicates, order] }, default: [loss, duplicates] }
                timeout_ms: { type: integer, minimum: 0, default: 10000 }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /rules/add:
    post:
      summary: Adds a fault rule; see fault-rules.md.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                api: { type: string, description: "An API name such as Produce, or commit." }
                topic: { type: string }
                partition: { type: integer }
                group: { type: string }
                client_id: { type: string }
                transactional_id: { type: string }
                broker: { type: integer }
                action: { type: string, enum: [error, error_after, lose_response, disconnect, delay, hold, count] }
                error: { type: string, description: "A Kafka error name or code. The action then defaults to error." }
                delay_ms: { type: integer, minimum: 1, description: "The action then defaults to delay." }
                skip: { type: integer, default: 0 }
                times: { type: integer, description: "-1 for no limit. The default is 1, or -1 for count." }
                optional: { type: boolean, default: false }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  id: { type: integer }
        default: { $ref: "#/components/responses/Error" }
  /rules/wait:
    post:
      summary: Waits until a rule has fired a number of times. With 0, only returns the count.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: { type: integer }
                times: { type: integer, default: 1 }
                timeout_ms: { type: integer, minimum: 0, default: 60000 }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  fired: { type: integer }
        default: { $ref: "#/components/responses/Error" }
  /rules/release:
    post:
      summary: Ends a rule. Its held or delayed requests continue to the broker.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: { type: integer }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /rules/discard:
    post:
      summary: Ends a rule. Its held or delayed requests are dropped with their connections.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: { type: integer }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /rules/verify:
    post:
      summary: Fails if a broker has crashed, or a required rule has never fired. Call this after each test.
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /brokers/find:
    post:
      summary: Finds a broker by role, waiting for an election if necessary.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/kill:
    post:
      summary: Kills a broker. Its data survives.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/stop:
    post:
      summary: Performs a controlled shutdown.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/restart:
    post:
      summary: Stops a broker if it is running, and starts it. Waits until it serves, if a majority is running.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/pause:
    post:
      summary: Freezes a broker. Its connections stay open.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/resume:
    post:
      summary: Resumes a paused broker.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /brokers/isolate:
    post:
      summary: Cuts a broker off from the other brokers, but not from clients.
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrokerSelector"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /network/partition:
    post:
      summary: Partitions the network between two sets of brokers.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [side, other_side]
              properties:
                side: { type: array, items: { type: integer } }
                other_side: { type: array, items: { type: integer } }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /network/heal:
    post:
      summary: Ends all network partitions.
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /leaders/move:
    post:
      summary: Elects another replica, and returns the new leader.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [topic]
              properties:
                topic: { type: string }
                partition: { type: integer, default: 0 }
                to: { type: integer, description: "A broker id. The default is any available follower." }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Broker"
        default: { $ref: "#/components/responses/Error" }
  /faults/inject:
    post:
      summary: Injects random faults, and waits until they have ended. The seed repeats the schedule, not the run.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [duration_ms]
              properties:
                duration_ms: { type: integer, minimum: 1000 }
                seed: { type: integer, minimum: 0, description: "Random by default." }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  seed: { type: integer }
                  faults: { type: array, items: { type: string } }
        default: { $ref: "#/components/responses/Error" }
  /groups/expire:
    post:
      summary: Ends the sessions of all members, or of the members with a client id.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [group]
              properties:
                group: { type: string }
                client_id: { type: string }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  expired: { type: integer }
        default: { $ref: "#/components/responses/Error" }
  /groups/wait-stable:
    post:
      summary: Waits until a group has finished rebalancing.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [group]
              properties:
                group: { type: string }
                members: { type: integer, description: "The exact member count. The default is at least one." }
                timeout_ms: { type: integer, minimum: 0, default: 60000 }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /groups/wait-consumed:
    post:
      summary: Waits until all input is written, and a group has committed every record in a non-empty topic.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [group, topic]
              properties:
                group: { type: string }
                topic: { type: string }
                timeout_ms: { type: integer, minimum: 0, default: 60000 }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /report/add:
    post:
      summary: Adds the application's output or lifecycle events to the report.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [source, lines]
              properties:
                source: { type: string }
                lines: { type: array, items: { type: string } }
                times_us: { type: array, items: { type: integer }, description: "When each line was read, in
                  microseconds since the Unix epoch. The default is the time of the request." }
                important: { type: boolean, default: false, description: "Ranks the lines like faults." }
      responses:
        "200": { description: An empty object. }
        default: { $ref: "#/components/responses/Error" }
  /report/page:
    post:
      summary: Returns a self-contained HTML page with the test's events, committed records and offsets.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                failure: { type: string, description: "The failure message, at which the page opens." }
                title: { type: string }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { type: object, properties: { html: { type: string } } }
        default: { $ref: "#/components/responses/Error" }
  /report:
    post:
      summary: Lists the faults, rebalances, commits and errors since the last reset, in order.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                failure: { type: string, description: "A failure message. The report follows the records in it." }
                full: { type: boolean, default: false, description: "Lists all events, up to the last 100,000." }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                type: object
                properties:
                  text: { type: string }
        default: { $ref: "#/components/responses/Error" }
components:
  securitySchemes:
    token: { type: http, scheme: bearer, description: Required if SEEDLOG_TEST_TOKEN is set. }
  responses:
    Error:
      description: >
        400 for invalid input, 401 for a wrong token, 403 for a request with an Origin header, 409 if a check or an
        operation has failed, 413 for a large request, 503 for over 200 concurrent calls, and 504
        if a wait has timed out.
      content:
        application/json:
          schema:
            type: object
            required: [error]
            properties:
              error: { type: string }
  schemas:
    Broker:
      type: object
      properties:
        id: { type: integer }
        address: { type: string }
        running: { type: boolean }
    BrokerSelector:
      description: Exactly one of these fields, apart from partition.
      type: object
      properties:
        id: { type: integer, minimum: 1 }
        leader_of: { type: string, description: "A topic." }
        partition: { type: integer, default: 0, description: "For leader_of." }
        coordinator_of: { type: string, description: "A group id." }
        transaction_coordinator_of: { type: string, description: "A transactional id." }
        controller: { const: true }
    Record:
      description: Needs value or value_base64. Results use Base64 only for data that is not valid UTF-8.
      type: object
      properties:
        key: { type: [string, "null"] }
        key_base64: { type: string }
        value: { type: [string, "null"] }
        value_base64: { type: string }
        headers: { type: array, items: { $ref: "#/components/schemas/Header" } }
        partition: { type: integer, description: "By default, chosen by the key's murmur2 hash, or else round-robin." }
        timestamp: { type: integer, format: int64, description: "Milliseconds since the epoch." }
        key_json: { type: string, readOnly: true, description: "The decoded key, if it was written with a schema." }
        key_error: { type: string, readOnly: true, description: "Why the key could not be decoded." }
        value_json: { type: string, readOnly: true }
        value_error: { type: string, readOnly: true }
        topic: { type: string, readOnly: true }
        offset: { type: integer, format: int64, readOnly: true }
    Header:
      type: object
      required: [key]
      properties:
        key: { type: string }
        value: { type: [string, "null"] }
        value_base64: { type: string }
