-- A database of another server, with each kind of object that a dump gives a definer.
CREATE DATABASE former CHARACTER SET latin1;
USE former;
CREATE TABLE posts (id INT PRIMARY KEY, body TEXT CHARACTER SET utf8mb4, image BLOB, edits INT DEFAULT 0);
INSERT INTO posts (id, body, image) VALUES
  (1, 'ü 🐦\nUSE `other`;\nCREATE DEFINER=`root`@`localhost` VIEW', 0x000d0aff5c27);
CREATE VIEW titles AS SELECT id FROM posts;
CREATE TRIGGER counts BEFORE UPDATE ON posts FOR EACH ROW SET NEW.edits = OLD.edits + 1;
CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY DO DELETE FROM posts WHERE id < 0;
-- The dump then changes the database by its name around the trigger and the function.
ALTER DATABASE former CHARACTER SET utf8mb4;
