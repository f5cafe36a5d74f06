-- serves: 1.4.0
-- Who needs how much of an item. A note gets room for the lines that show its item's amounts.
alter table compras add column if not exists needs mediumtext not null default '';
alter table compras modify column note varchar(800) not null default '';
