package dev.seedlog.server.service;

import java.util.List;

/**
 * The internal topic in which one type of coordinator stores its state.
 *
 * @param name the name of the topic
 * @param keyType the key type with which FindCoordinator asks for these coordinators
 * @param settings the settings that the topic is created with
 * @param dependencies other internal topics that must exist before a client uses these coordinators
 */
public record CoordinatorTopic(String name, byte keyType, NewTopicSettings settings, List<String> dependencies) {
}
