-- The table covey.keepers is in memory, so each start of the server empties it. Two keepers run during
-- an update, and the row makes sure that the passwords of the later one stand.
DELIMITER //
BEGIN NOT ATOMIC
  IF GET_LOCK('covey.keepers', 30) IS NOT TRUE THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'the service of another database holds the lock';
  END IF;
  IF NOT EXISTS (SELECT 1 FROM covey.keepers WHERE name = @name AND since >= @since) THEN
    SET @owner = CONCAT(QUOTE(@name), "@'%'");
    EXECUTE IMMEDIATE CONCAT('CREATE DATABASE IF NOT EXISTS `', @name, '`');
    EXECUTE IMMEDIATE CONCAT('CREATE USER IF NOT EXISTS ', @owner, ' ', @login);
    EXECUTE IMMEDIATE CONCAT('ALTER USER ', @owner, ' ', @login);
    -- In a grant, an underscore stands for any character, and so for other apps' databases.
    EXECUTE IMMEDIATE CONCAT('GRANT ALL ON `', REPLACE(@name, '_', '\\_'), '`.* TO ', @owner);
    REPLACE INTO covey.keepers VALUES (@name, @since);
  END IF;
END//
