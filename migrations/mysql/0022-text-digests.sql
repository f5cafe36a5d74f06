-- serves: 0.2.0
-- A digest of the text of a typed addition, by which its retry is recognised after the parser has changed.
alter table changes add column if not exists text_digest char(43) character set ascii collate ascii_bin null;
