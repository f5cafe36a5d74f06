-- serves: 0.2.0
-- Each item's aisle, the corrections that a list remembers, and the names that a shared list no longer suggests.
alter table compras add column aisle text not null default '';
alter table lists add column has_aisles integer not null default 1;

create table if not exists aisle_corrections (
  list_id integer not null,
  stem text not null,
  aisle text not null,
  version integer not null,
  primary key (list_id, stem)
) without rowid;

create table if not exists hidden_suggestions (
  list_id integer not null,
  stem text not null,
  bought_at integer not null,
  primary key (list_id, stem)
);
create index if not exists hidden_suggestions_bought_at on hidden_suggestions (bought_at);
