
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
(1,1,1,'553f59e8-95d9-41d4-80f3-3ce38ff83c99','cEjGE1DGl0LESYtcjaIXhNHwKnKVHla2lZYvQTCAELE','add',1,'{\"items\":[{\"id\":1,\"before\":null,\"after\":{\"uid\":null,\"type\":\"🥖 baguete\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202228,NULL),
(1,2,1,'7a282d05-ba56-44d0-a214-5f6f37bffde7','TqhhZbM_1N1r-NI4f867XoN2lyN7rqVqYdlCY0NNjo8','add',2,'{\"items\":[{\"id\":2,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Maçãs\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202266,NULL),
(1,3,1,'733bea3a-054e-456c-ad00-a6ace3ac0826','9taEcLTeTyj6iKIXFIo0E9v6ItlIZOgO1zQkXCkYpvI','add',3,'{\"items\":[{\"id\":3,\"before\":null,\"after\":{\"uid\":null,\"type\":\"\\\\ \\\"; \'--\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202283,NULL),
(1,4,1,'af446e9c-6334-445e-b68a-576c07996b5b','Ptv_1PzL6SOqIMxDpGsQgOqhc3ggbCLYW7OtkfbBAqY','add',4,'{\"items\":[{\"id\":4,\"before\":null,\"after\":{\"uid\":null,\"type\":\"מלפפון\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202297,NULL),
(1,5,1,'d4cb35c3-f673-4d28-88aa-408f954483ff','M7iF4tayQrEzDPiolcq0qX6bW-Wv1LZthjNYLkpqoZw','add',6,'{\"items\":[{\"id\":6,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Ovos\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202331,NULL),
(1,6,1,'sent-before-the-dump','X5k6G82NBfT6C8AFWxl5kF0NXEHyaafeFclmyOBUHYo','add',9,'{\"items\":[{\"id\":9,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Sal\",\"thousandths\":1000,\"unit\":\"\",\"shop\":\"\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202767,NULL),
(2,1,2,'9070cd10-fdc4-4194-b455-605094718a45','kyCZ8-f73F_sAua0foExRSgjby9fmNHsVayAp5q_LoA','add',5,'{\"items\":[{\"id\":5,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Café\",\"thousandths\":5000,\"unit\":\"\",\"shop\":\"Mercado\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202310,NULL),
(3,1,1,'60aeccbd-17eb-4495-b5b2-ddb28d5cb5a3','yaLLXewLdr1zbmVjn0QGr24k2H3VpqQV283uFCw8TnE','make',NULL,'{\"items\":[],\"list\":{\"before\":{},\"after\":{\"name\":\"Festa «de anos»\",\"isTemplate\":false}}}',1736935202361,NULL),
(3,2,1,'34c0190a-854e-4ea4-a1e2-29343ceb6639','cUjT9HGGxHDJusQ0CRoK5bdSOPUhVEhPzZmbw7PXBrY','add',7,'{\"items\":[{\"id\":7,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Velas\",\"thousandths\":1500,\"unit\":\"kg\",\"shop\":\"Straße\",\"note\":\"as\\nazuis\",\"doneAt\":null,\"pictures\":null}}]}',1736935202408,NULL),
(3,3,1,'b53693cd-1ca2-4f08-8a8a-157823725f47','CBcstmBHwDoTjxljTySmLSCgQcZL1HS85j3qw-Ylpyg','add',8,'{\"items\":[{\"id\":8,\"before\":null,\"after\":{\"uid\":null,\"type\":\"Bolo\",\"thousandths\":1000,\"unit\":\"\",\"shop\":\"Padaria\",\"note\":\"\",\"doneAt\":null,\"pictures\":null}}]}',1736935202440,NULL),
(3,4,1,'50ab45c8-4fb3-4021-b71b-cb192f6d8b04','rSmamBwYMYO22Zt6w6f5ihPAhjl6hTYto24ZV3zuSoU','edit',8,'{\"items\":[{\"id\":8,\"before\":{\"doneAt\":null},\"after\":{\"doneAt\":1736935202452}}]}',1736935202452,NULL),
(3,5,1,'afe7e097-15d9-41d7-900a-a1ea0ccd6283','3NjJ6b4R1gQxpaUUYMjzKL26w9nqyr6gBV4rX1zmIuw','picture',8,'{\"items\":[{\"id\":8,\"before\":{\"pictures\":null},\"after\":{\"pictures\":\"a98068f3001d1b0246d46cb331debdd7eb890e27a55bc63b00cb60e0d1a1504e\"}}]}',1736935202722,NULL);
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
(1,'Ana Sousa','ana@example.org','$argon2id$v=19$m=19456,t=2,p=1$bzw0xmQiflgaONvGfvUn5g$0qG99koI/hDGfWGWqHgVxyTQH5LfV+rz629H3tYdHSU','ana@example.org'),
(2,'Rui Simões','rui@example.org','$argon2id$v=19$m=19456,t=2,p=1$nb9jGsJiPK+ZjSz1e2OiqA$sutTnAZ3V+k6lvF5XwO8o8Aj2zrCct2mH0FTXXA5LVA','rui@example.org');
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
(8,1,'Bolo',1,'Padaria',3,'',NULL,'',1000,1736935202452,5,'a98068f3001d1b0246d46cb331debdd7eb890e27a55bc63b00cb60e0d1a1504e'),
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
(1,1,1,'',6,1736935202228,NULL,NULL,0),
(2,2,2,'',1,1736935202310,NULL,NULL,0),
(3,1,NULL,'Festa «de anos»',5,1736935202361,NULL,NULL,0);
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
('V45VOoKeIUkzqYIPR81QEA','WR1AAfejc1v7u04_CB4BAXaHwPORBgdLmQvrYOS_iho',1736935201571),
('fabLHASbrAB6eEAWOpTAWw','_YKnwni2cmL42oO1D4ldujIrpT_c-kBFWcEwH0Lzwo4',1736935201027);
/*!40000 ALTER TABLE `login_failures` ENABLE KEYS */;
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
(1,'a98068f3001d1b0246d46cb331debdd7eb890e27a55bc63b00cb60e0d1a1504e','3e51311a54393f6c4c1d59eec65f13b1f8d296964af061d22af84b606e01f3c6',2184,360,480,1736935202722,NULL);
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
(1,'\\ ;','\\ \"; \'--','Mercado','',5000,0.00030348014891834225,1736935202287),
(1,'bolo','Bolo','Padaria','',1000,0.0003034801615786819,1736935202443),
(1,'macas','Maçãs','Mercado','',5000,0.000303480147701002,1736935202272),
(1,'ovos','Ovos','Mercado','',5000,0.0003034801528138313,1736935202335),
(1,'sal','Sal','','',1000,0.00030348018827901566,1736935202772),
(1,'velas','Velas','Straße','kg',1500,0.0003034801591440013,1736935202413),
(1,'מלפפון','מלפפון','Mercado','',5000,0.0003034801501356825,1736935202302),
(1,'🥖 baguete','🥖 baguete','Mercado','',5000,0.00030348014575325735,1736935202248),
(2,'cafe','Café','Mercado','',5000,0.00030348015151533485,1736935202319);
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
(1,'0001-shopping-list',1736935200359,NULL),
(3,'0003-servers',1736935200363,NULL),
(4,'0004-numbered-changes',1736935200369,'0.2.0'),
(5,'0005-note',1736935200371,'0.2.0'),
(6,'0006-drop-operations',1736935200373,'0.2.0'),
(7,'0007-lists-to-choose',1736935200377,'0.2.0'),
(8,'0008-tokens',1736935200379,'0.2.0'),
(9,'0009-remembered-names',1736935200381,'0.2.0'),
(10,'0010-orders-of-shops',1736935200383,'0.2.0'),
(11,'0011-pictures',1736935200386,'0.2.0'),
(12,'0012-signs-that-look-alike',1736935200390,'0.2.0');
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
('RPlF097FO8im6wyRIq1WyoYoDiQ9WkaXHwXH52EGj2o',2,1736935201638,1736935201638,1738144801638,'web-21008','','10.100.100.115'),
('_5FEkhKyV7hMuEdGsGUq0-nS2cD5QKFLEElj8VSDG1Q',1,1736935201119,1736935201119,1738144801119,'web-21008','','10.100.100.114');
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
(1,'','','{\"shop\":\"\",\"names\":[\"Padaria\",\"Straße\"],\"requests\":[{\"key\":\"d4767e4c-40e3-4914-be3b-1e42abbefe69\",\"digest\":\"UMyuTT0RaT_BHAlMoYhbrRrzQT4_J3czvQVm15chvlI\",\"version\":1}]}',0,'[]',1,1);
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
('l8G99jwfkOBT2V37fNnYXQ',2,'iacTJQLcnkizb1Azc5x9GZGdNMKGRroCZeUY7GkAK5Q','carrinho token add','write',1736935200470,NULL,NULL,1736935203050,9007199254740991),
('mYDL3UCNW10gfZ798lfCqQ',1,'e5lVntN24Dl85QrQtJNZFr5ZUh_w9Joo8RpXYQQEdJA','carrinho token add','write',1736935200374,NULL,NULL,1736935202340,9007199254740991);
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

