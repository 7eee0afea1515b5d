# The image, from these sources: docker build -t barnabas .
# See docs/container.md. build/archive/Dockerfile makes the same image of a finished archive.

# These two come first, since buildah 1.28 applies a --platform to later stages too.
FROM docker.io/library/debian:stable-slim AS base
COPY --from=docker.io/library/busybox:stable-musl /bin/busybox /usr/local/bin/busybox

FROM docker.io/library/maven:3.10-eclipse-temurin-25 AS target
RUN uname -m > /processor

# Maven runs without emulation. Older builders do not set BUILDPLATFORM.
FROM --platform=${BUILDPLATFORM:-linux/amd64} docker.io/library/maven:3.10-eclipse-temurin-25 AS jars
WORKDIR /src
COPY --from=target /processor /processor
COPY . .
RUN ./mvnw --batch-mode --no-transfer-progress -Dquick -Dmaven.test.skip=true "-Dassembly.processor=$(cat /processor)" \
      -pl app/cli -am package && uname -m > /builder
RUN java -cp 'app/cli/target/jars/*' io.barnabas.cli.apache.JarsCommand /apache-kafka > /dev/null

# The runtime and its ahead-of-time caches can only be made on their processor.
FROM target AS archive
COPY --from=jars /src /src
COPY --from=jars /apache-kafka /apache-kafka
COPY --from=jars /builder /builder
RUN if ! cmp -s /builder /processor; then export BARNABAS_NO_REHEARSAL=1; fi \
 && /src/build/archive/make \
 && mkdir /unpacked && tar -zxf /src/target/barnabas-*.tgz -C /unpacked && mv /apache-kafka /unpacked/barnabas-*

FROM base
COPY --from=archive /unpacked /opt
RUN /opt/barnabas-*/container/install
ENV PATH=/opt/barnabas/bin:$PATH LANG=C.UTF-8
VOLUME /var/lib/barnabas /var/lib/kafka/data
EXPOSE 9092
# No USER: the entry point runs as the user who owns the data, which another image may have written.
ENTRYPOINT ["/opt/barnabas/bin/container-entrypoint"]
