# The image of Seedlog: docker build -t seedlog .
# specs/guides/containers.md describes it. Without access to base images, ci/packaging/oci-image supplies the first
# stage's files.
ARG FILES=build

FROM eclipse-temurin:25-jdk-noble AS build
RUN apt-get update && apt-get install --yes --no-install-recommends binutils busybox curl git netcat-traditional
WORKDIR /sources
COPY . .
RUN ci/packaging/dist && ci/packaging/image/root-files target/dist/seedlog-*.tar.gz /image

FROM ${FILES} AS files

FROM scratch
COPY --from=files /image/ /
ENV PATH=/opt/seedlog/bin:/opt/java/bin:/usr/bin \
    LANG=C.UTF-8 \
    JAVA_HOME=/opt/java \
    SEEDLOG_CDS=/opt/seedlog/lib/classes.aot \
    SEEDLOG_IMAGE_ROOT=/
# Any user id may use an empty volume; a node creates its files for its own user only.
RUN mkdir -p /tmp /etc/kafka/secrets /mnt/shared/config /var/lib/kafka/data /bitnami/kafka \
    && chmod 1777 /tmp \
    && chmod -R 777 /var/lib/kafka /bitnami \
    && seedlog build-cache \
    && rm -rf /tmp/*
LABEL org.opencontainers.image.title=Seedlog \
    org.opencontainers.image.description="An event streaming platform that speaks the Apache Kafka protocol" \
    org.opencontainers.image.licenses=Apache-2.0
USER 1000:1000
WORKDIR /tmp
VOLUME /var/lib/kafka/data
EXPOSE 9092
CMD ["/etc/kafka/docker/run"]
