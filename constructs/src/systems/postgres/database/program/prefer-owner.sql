-- Defines a procedure that runs a statement as the role `name`, or as the superuser if that role may not.
-- So the owner gets the extensions that it could have created itself, and can update them.
set covey.name = :'name';
create procedure pg_temp.prefer_owner(statement text) language plpgsql as $$
begin
  execute format('set local role %I', current_setting('covey.name'));
  execute statement;
  set local role none;
exception when insufficient_privilege then
  execute statement;
end $$;
