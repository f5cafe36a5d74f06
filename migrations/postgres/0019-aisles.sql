-- serves: 0.2.0
-- Each item's aisle, the corrections that a list remembers, and the names that a shared list no longer suggests.
alter table compras add column if not exists aisle varchar(16) not null default '';
alter table lists add column if not exists has_aisles integer not null default 1;

create table if not exists aisle_corrections (
  list_id integer not null,
  stem varchar(140) collate "C" not null,
  aisle varchar(16) not null,
  version bigint not null,
  constraint aisle_corrections_one primary key (list_id, stem)
);

create table if not exists hidden_suggestions (
  list_id integer not null,
  stem varchar(140) collate "C" not null,
  bought_at bigint not null,
  constraint hidden_suggestions_one primary key (list_id, stem)
);
create index if not exists hidden_suggestions_bought_at on hidden_suggestions (bought_at);
