create table daily_limit (
  owner varchar(200) primary key,
  cents bigint not null
);

insert into daily_limit (owner, cents) values ('ann', 500);
