# The transaction manager, whose jars pom.xml names, and a PostgreSQL that can prepare transactions.
ARG BASE
FROM ${BASE}
ENV DEBIAN_FRONTEND=noninteractive
RUN apt-get update -q \
 && mkdir -p /usr/share/man/man1 \
 && apt-get install -q -y --no-install-recommends openjdk-17-jdk-headless \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt/* /var/log/dpkg.log \
 && echo 'max_prepared_transactions = 300' >> /usr/share/postgresql/15/postgresql.conf.sample
COPY lib /opt/xa/lib
COPY *.java jbossts-properties.xml /opt/xa/
RUN cd /opt/xa && javac -J-XX:TieredStopAtLevel=1 -proc:none -cp 'lib/*' -d . *.java
LABEL dev.faultline.image=node-xa
