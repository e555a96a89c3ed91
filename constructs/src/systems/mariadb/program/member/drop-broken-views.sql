-- Drops each view that names a missing table, column or user, because no dump can read such a view.
DELIMITER //
BEGIN NOT ATOMIC
  FOR view IN (
    SELECT CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`') AS name
    FROM information_schema.tables WHERE table_type = 'VIEW' AND table_schema NOT IN ('mysql', 'sys')
  ) DO BEGIN
    DECLARE CONTINUE HANDLER FOR 1356, 1449 BEGIN
      EXECUTE IMMEDIATE CONCAT('DROP VIEW ', view.name);
      SELECT CONCAT('covey: the view ', view.name, ' is broken, so the copy lacks it');
    END;
    EXECUTE IMMEDIATE CONCAT('DO (SELECT 1 FROM ', view.name, ' LIMIT 0)');
  END; END FOR;
END //
