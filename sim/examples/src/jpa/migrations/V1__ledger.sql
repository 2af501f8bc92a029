create table payment (id varchar primary key);
create table account (id int primary key, balance int);
insert into account values (1, 0);
