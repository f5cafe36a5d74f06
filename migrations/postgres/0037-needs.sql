-- serves: 1.4.0
-- Who needs how much of an item. A note gets room for the lines that show its item's amounts.
alter table compras add column if not exists needs text not null default '';
alter table compras alter column note type varchar(800);
