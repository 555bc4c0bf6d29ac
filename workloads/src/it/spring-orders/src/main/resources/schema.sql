create table orders (id bigint not null);
create table outbox (id bigint primary key);
