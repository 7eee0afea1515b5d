create table if not exists line (
  topic_partition int,
  topic_offset bigint,
  time_ms bigint not null,
  source varchar not null,
  level varchar(5) not null,
  text varchar not null,
  primary key (topic_partition, topic_offset)
);
create index if not exists line_by_time on line (time_ms);
