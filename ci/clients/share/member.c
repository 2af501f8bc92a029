/* A member of ShareScenario with librdkafka. It has the arguments and the behaviour of ShareMember.java. */
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "rdkafka.h"

static const char *name;
static int history;
static char problem[512];

static void require(int holds, const char *what) {
    if (!holds) {
        fprintf(stderr, "cannot %s %s\n", what, problem);
        exit(1);
    }
}

/* Prints an error, and ends the process if it is fatal. */
static void report(rd_kafka_error_t *error) {
    if (error) {
        fprintf(stderr, "%s\n", rd_kafka_error_string(error));
        require(!rd_kafka_error_is_fatal(error), "continue");
        rd_kafka_error_destroy(error);
    }
}

static void log_event(const char *event, const rd_kafka_message_t *record) {
    dprintf(history, "%s %s %d %.*s\n", name, event, record->partition, (int) record->len, (char *) record->payload);
}

static int is_accepted(const rd_kafka_message_t *record) {
    return record->offset % 50 != 0 || rd_kafka_message_delivery_count(record) > 1;
}

static void work(rd_kafka_share_t *consumer, const char *topic) {
    rd_kafka_messages_t *records = NULL;
    rd_kafka_topic_partition_list_t *results = NULL;
    report(rd_kafka_share_poll(consumer, 100, &records));
    usleep(50000);
    size_t count = rd_kafka_messages_count(records);
    for (size_t i = 0; i < count; i++) {
        rd_kafka_message_t *record = rd_kafka_messages_get(records, i);
        require(!record->err, "read a record");
        if (is_accepted(record)) {
            log_event("processed", record);
        }
        require(!rd_kafka_share_acknowledge_type(consumer, record, is_accepted(record)
                ? RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_ACCEPT : RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_RELEASE), "acknowledge");
    }
    report(rd_kafka_share_commit_sync(consumer, 30000, &results));
    for (size_t i = 0; results && i < count; i++) {
        rd_kafka_message_t *record = rd_kafka_messages_get(records, i);
        rd_kafka_topic_partition_t *result = rd_kafka_topic_partition_list_find(results, topic, record->partition);
        if (is_accepted(record) && result && !result->err) {
            log_event("confirmed", record);
        }
    }
    if (results) {
        rd_kafka_topic_partition_list_destroy(results);
    }
    rd_kafka_messages_destroy(records);
}

int main(int count, char **arguments) {
    require(count == 6 && chdir(arguments[2]) == 0, "use the arguments");
    name = arguments[3];
    history = open("history", O_WRONLY | O_APPEND);
    require(history >= 0, "open the history");
    fprintf(stderr, "librdkafka %s\n", rd_kafka_version_str());

    const char *settings[][2] = {{"bootstrap.servers", arguments[1]}, {"client.id", name}, {"group.id", arguments[4]},
        {"share.acknowledgement.mode", "explicit"}, {"reconnect.backoff.max.ms", "200"}};
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        require(!rd_kafka_conf_set(conf, settings[i][0], settings[i][1], problem, sizeof problem), "configure");
    }
    rd_kafka_share_t *consumer = rd_kafka_share_consumer_new(conf, problem, sizeof problem);
    require(consumer != NULL, "create the consumer");
    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, arguments[5], RD_KAFKA_PARTITION_UA);
    require(!rd_kafka_share_subscribe(consumer, topics), "subscribe");

    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    while (poll(&input, 1, 0) == 0) {
        work(consumer, arguments[5]);
    }
    report(rd_kafka_share_consumer_close(consumer));
    report(rd_kafka_share_destroy(consumer));
    return 0;
}
