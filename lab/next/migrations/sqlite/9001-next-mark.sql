-- expand
-- serves: 1.4.0
-- What the next release would keep of an item: servers of this one insert and read without it.
alter table compras add column next_mark integer null;
