
/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!40101 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
DROP TABLE IF EXISTS `changes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `changes` (
  `list_id` bigint(20) NOT NULL,
  `version` bigint(20) NOT NULL,
  `account_id` int(11) NOT NULL,
  `change_key` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `digest` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `kind` varchar(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `item_id` int(11) DEFAULT NULL,
  `detail` mediumtext DEFAULT NULL,
  `at` bigint(20) NOT NULL,
  `undone_by` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`list_id`,`version`),
  UNIQUE KEY `changes_key` (`account_id`,`change_key`),
  KEY `changes_at` (`at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `changes` WRITE;
/*!40000 ALTER TABLE `changes` DISABLE KEYS */;
INSERT INTO `changes` VALUES
(1,1,1,'ofqTFbODR9CyF-ROVstlKQ','cEjGE1DGl0LESYtcjaIXhNHwKnKVHla2lZYvQTCAELE','add',1,'{\"items\":[{\"id\":1,\"before\":null,\"after\":{\"uid\":null,\"type\":\"🥖 baguete\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201579,NULL),
(1,2,1,'sSQ8SYVKQ86BhgUzmZqbJw','TqhhZbM_1N1r-NI4f867XoN2lyN7rqVqYdlCY0NNjo8','add',2,'{\"items\":[{\"id\":2,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Maçãs\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201608,NULL),
(1,3,1,'wnJ9999GQGG2qHrUQzXcHg','9taEcLTeTyj6iKIXFIo0E9v6ItlIZOgO1zQkXCkYpvI','add',3,'{\"items\":[{\"id\":3,\"before\":null,\"after\":{\"uid\":null,\"type\":\"\\\\ \\\"; \'--\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201630,NULL),
(1,4,1,'RqvLzI7OTC6ubbjzssoAiA','Ptv_1PzL6SOqIMxDpGsQgOqhc3ggbCLYW7OtkfbBAqY','add',4,'{\"items\":[{\"id\":4,\"before\":null,\"after\":{\"uid\":null,\"type\":\"מלפפון\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201644,NULL),
(1,5,1,'VKR0GIvnTAaWmtQ_3P4HBw','M7iF4tayQrEzDPiolcq0qX6bW-Wv1LZthjNYLkpqoZw','add',6,'{\"items\":[{\"id\":6,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Ovos\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201666,NULL),
(1,6,1,'sent-before-the-dump','X5k6G82NBfT6C8AFWxl5kF0NXEHyaafeFclmyOBUHYo','add',9,'{\"items\":[{\"id\":9,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Sal\",\"thousandths\":1000,\"unit\":\"\",\"shop\":\"\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202039,NULL),
(1,7,2,'VDr99x1GQiicKD0YZI-g6I-4yk3mM9aHsnCQ7SRfwUE','VBsiZDH0w-ydM4pIdmYB4CGqfyG4A0f35M9D-0GSEeY','member',NULL,'{\"items\":[],\"member\":{\"id\":2,\"name\":\"Rui Simões\",\"before\":null,\"after\":\"writer\"}}',1736935202118,NULL),
(2,1,2,'5Riw1MUUQwGSFs6lVREB6g','kyCZ8-f73F_sAua0foExRSgjby9fmNHsVayAp5q_LoA','add',5,'{\"items\":[{\"id\":5,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Café\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201654,NULL),
(3,1,1,'2fc29633-f429-41b3-9437-a81007992322','yaLLXewLdr1zbmVjn0QGr24k2H3VpqQV283uFCw8TnE','make',NULL,'{\"items\":[],\"list\":{\"before\":{},\"after\":{\"name\":\"Festa «de anos»\",\"isTemplate\":false}}}',1736935201699,NULL),
(3,2,1,'6956f627-25b6-4eee-b59a-c35d4269b812','cUjT9HGGxHDJusQ0CRoK5bdSOPUhVEhPzZmbw7PXBrY','add',7,'{\"items\":[{\"id\":7,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Velas\",\"thousandths\":1500,\"unit\":\"kg\",\"shop\":\"Straße\",\"note\":\"as\\nazuis\",\"doneAt\":null,\"pictures\":null}}]}',1736935201742,NULL),
(3,3,1,'fa91e724-6382-4e98-85e0-c44ed2a9dcd8','CBcstmBHwDoTjxljTySmLSCgQcZL1HS85j3qw-Ylpyg','add',8,'{\"items\":[{\"id\":8,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Bolo\",\"thousandths\":1000,\"unit\":\"\",\"shop\":\"Padaria\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935201772,NULL),
(3,4,1,'2a2e3174-1bb1-4722-a88f-bf3f71e8fdb2','rSmamBwYMYO22Zt6w6f5ihPAhjl6hTYto24ZV3zuSoU','edit',8,'{\"items\":[{\"id\":8,\"before\":{\"doneAt\":null},\"after\":{\"doneAt\":1736935201784}}]}',1736935201784,NULL),
(3,5,1,'03c777fe-f48d-486f-8b15-5d7e957574ba','nG2B9_oWt2-C1oQ1wKa0ZFl3Rkx3Wt_NDVqGTQCgyNc','picture',8,'{\"items\":[{\"id\":8,\"before\":{\"pictures\":null},\"after\":{\"pictures\":\"75999e5ba9c8fce378218e1ef9828eb509f1870a084ce9f22b4893d5dfc417c9\"}}]}',1736935202008,NULL);
/*!40000 ALTER TABLE `changes` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `clientes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `clientes` (
  `id_cliente` int(11) NOT NULL AUTO_INCREMENT,
  `nome` varchar(255) NOT NULL,
  `email` varchar(255) NOT NULL,
  `password` varchar(255) NOT NULL,
  `email_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`id_cliente`),
  UNIQUE KEY `clientes_email_key` (`email_key`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `clientes` WRITE;
/*!40000 ALTER TABLE `clientes` DISABLE KEYS */;
INSERT INTO `clientes` VALUES
(1,'Ana Sousa','ana@example.org','$argon2id$v=19$m=19456,t=2,p=1$R6rs90Ygz3NjS6GZBkLyHg$j3a61msUwgeHX9+8Rx/wCKuSF1HOSh1UzEaFmsM+Ii4','ana@example.org'),
(2,'Rui Simões','rui@example.org','$argon2id$v=19$m=19456,t=2,p=1$7UVWF9CRyLdCIQ+KdUz/Hw$slLFxKdhQS33IcD1MJsXeNPlNLGtnmc5+dVdeSL09s4','rui@example.org');
/*!40000 ALTER TABLE `clientes` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `compras`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `compras` (
  `id_compras` int(11) NOT NULL AUTO_INCREMENT,
  `id_cliente` int(11) DEFAULT NULL,
  `tipo` varchar(255) NOT NULL,
  `quantidade` int(11) NOT NULL,
  `local` varchar(255) NOT NULL,
  `list_id` bigint(20) NOT NULL DEFAULT 0,
  `note` varchar(500) NOT NULL DEFAULT '',
  `uid` varchar(43) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `unit` varchar(12) NOT NULL DEFAULT '',
  `thousandths` bigint(20) DEFAULT NULL,
  `done_at` bigint(20) DEFAULT NULL,
  `version` bigint(20) NOT NULL DEFAULT 0,
  `pictures` varchar(200) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  PRIMARY KEY (`id_compras`),
  KEY `compras_cliente` (`id_cliente`,`id_compras`),
  KEY `compras_list` (`id_cliente`,`list_id`,`id_compras`),
  KEY `compras_uid` (`id_cliente`,`uid`),
  CONSTRAINT `compras_ibfk_1` FOREIGN KEY (`id_cliente`) REFERENCES `clientes` (`id_cliente`)
) ENGINE=InnoDB AUTO_INCREMENT=10 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `compras` WRITE;
/*!40000 ALTER TABLE `compras` DISABLE KEYS */;
INSERT INTO `compras` VALUES
(1,1,'🥖 baguete',5,'Mercado',0,'',NULL,'',5000,NULL,1,NULL),
(2,1,'Maçãs',5,'Mercado',0,'',NULL,'',5000,NULL,2,NULL),
(3,1,'\\ \"; \'--',5,'Mercado',0,'',NULL,'',5000,NULL,3,NULL),
(4,1,'מלפפון',5,'Mercado',0,'',NULL,'',5000,NULL,4,NULL),
(5,2,'Café',5,'Mercado',0,'',NULL,'',5000,NULL,1,NULL),
(6,1,'Ovos',5,'Mercado',0,'',NULL,'',5000,NULL,5,NULL),
(7,1,'Velas',2,'Straße',3,'as\nazuis',NULL,'kg',1500,NULL,2,NULL),
(8,1,'Bolo',1,'Padaria',3,'',NULL,'',1000,1736935201784,5,'75999e5ba9c8fce378218e1ef9828eb509f1870a084ce9f22b4893d5dfc417c9'),
(9,1,'Sal',1,'',0,'',NULL,'',1000,NULL,6,NULL);
/*!40000 ALTER TABLE `compras` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `file_folders`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `file_folders` (
  `id` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `name` varchar(64) NOT NULL,
  `unseen` varchar(500) NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `file_folders_seen` (`seen_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `file_folders` WRITE;
/*!40000 ALTER TABLE `file_folders` DISABLE KEYS */;
/*!40000 ALTER TABLE `file_folders` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `invitations`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `invitations` (
  `id` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `token_hash` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `list_id` bigint(20) NOT NULL,
  `role` varchar(8) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `is_reusable` tinyint(4) NOT NULL,
  `is_guest` tinyint(4) NOT NULL,
  `used_at` bigint(20) DEFAULT NULL,
  `revoked_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `invitations_hash` (`token_hash`),
  KEY `invitations_list` (`list_id`,`id`),
  KEY `invitations_expiry` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `invitations` WRITE;
/*!40000 ALTER TABLE `invitations` DISABLE KEYS */;
INSERT INTO `invitations` VALUES
('fpfLX7YgKehSFoFBP94tImG93ODajG3qIMYW9ub_jPE','KtqopovDl5ykHD1ggCvGnKjHzPEjDjNhzyDWGAWsQQI',1,'writer',1736935202159,1768471202159,1,1,NULL,NULL),
('oST4_OI7s1ZDZ8PcfIvuk6zJnc_3aEYZMGqpFc02si0','fYFaIwbHeEu8wjC9t5vlg7INEQ4kIubY9XTAt03Xgdg',1,'writer',1736935202134,1737540002134,0,0,NULL,NULL),
('rZYoCp2_hKhT3FPgcIXlKtKzcY1VRHqsENRWWlPt_IQ','p4TYh0Gb9xN19zsic9WHt74rFPJ3cMP9pucMN-vxCaA',1,'writer',1736935202070,1737540002070,0,0,1736935202118,NULL);
/*!40000 ALTER TABLE `invitations` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `list_members`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `list_members` (
  `list_id` bigint(20) NOT NULL,
  `account_id` int(11) NOT NULL,
  `role` varchar(8) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `joined_at` bigint(20) NOT NULL,
  PRIMARY KEY (`list_id`,`account_id`),
  KEY `list_members_account` (`account_id`,`list_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `list_members` WRITE;
/*!40000 ALTER TABLE `list_members` DISABLE KEYS */;
INSERT INTO `list_members` VALUES
(1,2,'writer',1736935202118);
/*!40000 ALTER TABLE `list_members` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `lists`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `lists` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `owner_id` int(11) NOT NULL,
  `first_of` int(11) DEFAULT NULL,
  `name` varchar(255) NOT NULL,
  `version` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `put_away_at` bigint(20) DEFAULT NULL,
  `removed_at` bigint(20) DEFAULT NULL,
  `is_template` tinyint(4) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `lists_first_of` (`first_of`),
  KEY `lists_owner` (`owner_id`),
  KEY `lists_removed` (`removed_at`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `lists` WRITE;
/*!40000 ALTER TABLE `lists` DISABLE KEYS */;
INSERT INTO `lists` VALUES
(1,1,1,'',7,1736935201579,NULL,NULL,0),
(2,2,2,'',1,1736935201654,NULL,NULL,0),
(3,1,NULL,'Festa «de anos»',5,1736935201699,NULL,NULL,0);
/*!40000 ALTER TABLE `lists` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `login_failures`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `login_failures` (
  `id` varchar(22) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `subject` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `failed_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `login_failures_subject` (`subject`,`failed_at`),
  KEY `login_failures_at` (`failed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `login_failures` WRITE;
/*!40000 ALTER TABLE `login_failures` DISABLE KEYS */;
INSERT INTO `login_failures` VALUES
('MNIoNcIsTN-z9_au9wMEFw','3EjcEUJZeZ7qco-YPE4pg9dcYsUOaGvAOwFNExosGdI',1736935201128),
('544CBB7qRoaKxabhiMi59Q','6L7huH9vepRq7H06aNETHh1pHLaZmO5-Ru3FUABKtms',1736935200739);
/*!40000 ALTER TABLE `login_failures` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `mails`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `mails` (
  `id` varchar(22) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `account_id` int(11) NOT NULL,
  `kind` varchar(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `language` varchar(2) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `address` varchar(255) DEFAULT NULL,
  `queued_at` bigint(20) NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `tries` int(11) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `mails_account` (`account_id`,`id`),
  KEY `mails_due` (`due_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `mails` WRITE;
/*!40000 ALTER TABLE `mails` DISABLE KEYS */;
/*!40000 ALTER TABLE `mails` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `openid_logins`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `openid_logins` (
  `id` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `account_id` int(11) NOT NULL,
  `issuer` varchar(2000) NOT NULL,
  `subject` varchar(255) NOT NULL,
  `joined_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `openid_logins_account` (`account_id`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `openid_logins` WRITE;
/*!40000 ALTER TABLE `openid_logins` DISABLE KEYS */;
/*!40000 ALTER TABLE `openid_logins` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `password_resets`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `password_resets` (
  `token_hash` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `account_id` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `closed_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`token_hash`),
  KEY `password_resets_account` (`account_id`,`token_hash`),
  KEY `password_resets_expiry` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `password_resets` WRITE;
/*!40000 ALTER TABLE `password_resets` DISABLE KEYS */;
/*!40000 ALTER TABLE `password_resets` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `pictures`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `pictures` (
  `account_id` int(11) NOT NULL,
  `hash` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `small_hash` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `bytes` bigint(20) NOT NULL,
  `width` int(11) NOT NULL,
  `height` int(11) NOT NULL,
  `added_at` bigint(20) NOT NULL,
  `unnamed_since` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`account_id`,`hash`),
  KEY `pictures_hash` (`hash`),
  KEY `pictures_small` (`small_hash`),
  KEY `pictures_unnamed` (`unnamed_since`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `pictures` WRITE;
/*!40000 ALTER TABLE `pictures` DISABLE KEYS */;
INSERT INTO `pictures` VALUES
(1,'75999e5ba9c8fce378218e1ef9828eb509f1870a084ce9f22b4893d5dfc417c9','ca9187df0dd48503a8f6585b2ae3b50b0a9b6fb91452142c3edc726b8fb709ad',2576,360,480,1736935202008,NULL);
/*!40000 ALTER TABLE `pictures` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `remembered`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `remembered` (
  `account_id` int(11) NOT NULL,
  `folded` varchar(140) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `name` varchar(140) NOT NULL,
  `shop` varchar(140) NOT NULL,
  `unit` varchar(12) NOT NULL,
  `thousandths` bigint(20) NOT NULL,
  `score` double NOT NULL,
  `bought_at` bigint(20) NOT NULL,
  PRIMARY KEY (`account_id`,`folded`),
  KEY `remembered_score` (`account_id`,`score`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `remembered` WRITE;
/*!40000 ALTER TABLE `remembered` DISABLE KEYS */;
INSERT INTO `remembered` VALUES
(1,'\\ ;','\\ \"; \'--','Mercado','',5000,0.0003034800960046201,1736935201635),
(1,'bolo','Bolo','Padaria','',1000,0.00030348010736646166,1736935201775),
(1,'macas','Maçãs','Mercado','',5000,0.00030348009454381225,1736935201617),
(1,'ovos','Ovos','Mercado','',5000,0.00030348009884508046,1736935201670),
(1,'sal','Sal','','',1000,0.00030348012911627335,1736935202043),
(1,'velas','Velas','Straße','kg',1500,0.00030348010509409317,1736935201747),
(1,'מלפפון','מלפפון','Mercado','',5000,0.0003034800970596485,1736935201648),
(1,'🥖 baguete','🥖 baguete','Mercado','',5000,0.00030348009283953615,1736935201596),
(2,'cafe','Café','Mercado','',5000,0.0003034800979523645,1736935201659);
/*!40000 ALTER TABLE `remembered` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `schema_lock`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `schema_lock` (
  `id` int(11) NOT NULL,
  `holder` varchar(16) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `schema_lock` WRITE;
/*!40000 ALTER TABLE `schema_lock` DISABLE KEYS */;
/*!40000 ALTER TABLE `schema_lock` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `schema_migrations`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `schema_migrations` (
  `version` int(11) NOT NULL,
  `name` varchar(100) NOT NULL,
  `applied_at` bigint(20) NOT NULL,
  `serves` varchar(64) DEFAULT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `schema_migrations` WRITE;
/*!40000 ALTER TABLE `schema_migrations` DISABLE KEYS */;
INSERT INTO `schema_migrations` VALUES
(1,'0001-shopping-list',1736935200271,NULL),
(3,'0003-servers',1736935200272,NULL),
(4,'0004-numbered-changes',1736935200278,'0.2.0'),
(5,'0005-note',1736935200279,'0.2.0'),
(6,'0006-drop-operations',1736935200281,'0.2.0'),
(7,'0007-lists-to-choose',1736935200285,'0.2.0'),
(8,'0008-tokens',1736935200287,'0.2.0'),
(9,'0009-remembered-names',1736935200291,'0.2.0'),
(10,'0010-orders-of-shops',1736935200297,'0.2.0'),
(11,'0011-pictures',1736935200305,'0.2.0'),
(12,'0012-signs-that-look-alike',1736935200309,'0.2.0'),
(13,'0013-sharing',1736935200312,'0.2.0'),
(14,'0014-mail',1736935200315,'0.2.0'),
(15,'0015-openid-logins',1736935200317,'0.2.0');
/*!40000 ALTER TABLE `schema_migrations` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `servers`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `servers` (
  `id` varchar(22) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `name` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `address` varchar(300) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `release_version` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `servers` WRITE;
/*!40000 ALTER TABLE `servers` DISABLE KEYS */;
/*!40000 ALTER TABLE `servers` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `sessions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `sessions` (
  `id_hash` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `customer_id` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `last_seen_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `made_on` varchar(64) NOT NULL,
  `user_agent` varchar(255) NOT NULL,
  `address` varchar(64) NOT NULL,
  PRIMARY KEY (`id_hash`),
  KEY `sessions_customer` (`customer_id`),
  KEY `sessions_expires` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `sessions` WRITE;
/*!40000 ALTER TABLE `sessions` DISABLE KEYS */;
INSERT INTO `sessions` VALUES
('psKzcQGIbDhBZb_hRD2z3-0uPYxHRtKke1aod_Pl8lI',2,1736935201192,1736935201192,1738144801192,'web-21011','','10.100.100.121'),
('smIIlAAnapmc3ItD1dnKXQhds6AFqgojXDRaKkKE7Zw',1,1736935200812,1736935200812,1738144800812,'web-21011','','10.100.100.120');
/*!40000 ALTER TABLE `sessions` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `shop_orders`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `shop_orders` (
  `account_id` int(11) NOT NULL,
  `shop` varchar(140) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `name` varchar(140) NOT NULL,
  `ordered` mediumtext NOT NULL,
  `by_hand` tinyint(4) NOT NULL,
  `trips` mediumtext NOT NULL,
  `learns` tinyint(4) NOT NULL,
  `version` bigint(20) NOT NULL,
  PRIMARY KEY (`account_id`,`shop`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `shop_orders` WRITE;
/*!40000 ALTER TABLE `shop_orders` DISABLE KEYS */;
INSERT INTO `shop_orders` VALUES
(1,'','','{\"shop\":\"\",\"names\":[\"Padaria\",\"Straße\"],\"requests\":[{\"key\":\"7e70182d-0fa1-4d03-8be8-f206a8d2eed1\",\"digest\":\"UMyuTT0RaT_BHAlMoYhbrRrzQT4_J3czvQVm15chvlI\",\"version\":1}]}',0,'[]',1,1);
/*!40000 ALTER TABLE `shop_orders` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `tokens`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `tokens` (
  `id` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `account_id` int(11) NOT NULL,
  `token_hash` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `name` varchar(140) NOT NULL,
  `scope` varchar(8) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) DEFAULT NULL,
  `revoked_at` bigint(20) DEFAULT NULL,
  `last_used_at` bigint(20) DEFAULT NULL,
  `forget_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `tokens_hash` (`token_hash`),
  KEY `tokens_account` (`account_id`,`id`),
  KEY `tokens_forget` (`forget_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `tokens` WRITE;
/*!40000 ALTER TABLE `tokens` DISABLE KEYS */;
INSERT INTO `tokens` VALUES
('LSeTtgnHSrK7GLl6AIw1nA',2,'vos74_Np50DouFKlT1uBek_5dTRTo4eDNYdu28oBdoI','carrinho token add','write',1736935200257,NULL,NULL,1736935202418,9007199254740991),
('iCVTfSuWTiqkx3y70TiGWA',1,'PYVQDHR9haBhH4N0OXEdb0NDVE_8_TkMF-Iu1DDOodU','carrinho token add','write',1736935200255,NULL,NULL,1736935201674,9007199254740991);
/*!40000 ALTER TABLE `tokens` ENABLE KEYS */;
UNLOCK TABLES;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;

