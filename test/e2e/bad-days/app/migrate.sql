begin;
update stock set share = 100 / amount;
alter table :"table" add column if not exists :"column" text;
insert into migrations values (:version, :'release');
commit;
