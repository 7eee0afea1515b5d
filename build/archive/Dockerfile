# An image of the archive. In a checkout, after build/archive/make:
#   docker build -t barnabas -f build/archive/Dockerfile target
#   docker run -p 9092:9092 -v barnabas:/var/lib/barnabas barnabas
# KAFKA_* variables and --override name=value configure it: see docs/container.md.

FROM debian:stable-slim
# For health checks.
COPY --from=busybox:stable-musl /bin/busybox /usr/local/bin/busybox
# Docker unpacks an archive that it adds.
ADD barnabas-*.tgz /opt/
RUN ln -s /opt/barnabas-* /opt/barnabas \
 && useradd --uid 1000 --non-unique --no-create-home --home-dir /var/lib/barnabas barnabas \
 && useradd --uid 1000 --non-unique --no-create-home --gid barnabas appuser \
 && install -d -m 775 -o barnabas -g 0 /var/lib/barnabas /var/lib/kafka /var/lib/kafka/data /etc/kafka /etc/kafka/secrets \
 && install -d -m 775 -o 1001 -g 0 /bitnami/kafka /bitnami/kafka/data /opt/bitnami/kafka/config \
 && mkdir -p /etc/kafka/docker /etc/confluent/docker /opt/bitnami/scripts/kafka \
 && ln -s /opt/barnabas /opt/kafka \
 && ln -s /opt/barnabas/bin /opt/bitnami/kafka/bin \
 && for run in /etc/kafka/docker/run /etc/confluent/docker/run /opt/bitnami/scripts/kafka/run.sh \
      /opt/bitnami/scripts/kafka/entrypoint.sh /entrypoint.sh /run.sh; \
      do ln -s /opt/barnabas/bin/container-entrypoint "$run"; done \
 && for tool in /opt/barnabas/bin/*.sh; do ln -s "$tool" "/usr/bin/$(basename "$tool" .sh)"; done \
 && ln -s busybox /usr/local/bin/nc \
 && ln -s busybox /usr/local/bin/wget \
 && sed -i -e 's,^host.name=.*,host.name=,' \
      -e 's,^#advertised.listeners=.*,advertised.listeners=PLAINTEXT://localhost:9092,' \
      -e 's,^#log.dirs=.*,log.dirs=/var/lib/barnabas,' /opt/barnabas/config/server.properties
ENV PATH=/opt/barnabas/bin:$PATH LANG=C.UTF-8
VOLUME /var/lib/barnabas /var/lib/kafka/data
EXPOSE 9092
# No USER: the entry point becomes the owner of the data, which another image may have written.
ENTRYPOINT ["/opt/barnabas/bin/container-entrypoint"]
