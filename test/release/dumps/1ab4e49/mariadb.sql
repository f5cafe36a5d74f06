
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
(1,'Ana Sousa','ana@example.org','$argon2id$v=19$m=19456,t=2,p=1$2UR7XnXNhIQlKT+HHnSsUw$KOQEoqUCgWknADy6Iq3Ce0AIWUfZZCmhRKN+e0bkje8','ana@example.org'),
(2,'Rui Simões','rui@example.org','$argon2id$v=19$m=19456,t=2,p=1$yj4rqrz3aMe12hn9FokZIQ$BMfMQLIuHr+amRucAfdxyb7Z3avg1jGajcBMArB5PQc','rui@example.org');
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
  PRIMARY KEY (`id_compras`),
  KEY `compras_cliente` (`id_cliente`,`id_compras`),
  CONSTRAINT `compras_ibfk_1` FOREIGN KEY (`id_cliente`) REFERENCES `clientes` (`id_cliente`)
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `compras` WRITE;
/*!40000 ALTER TABLE `compras` DISABLE KEYS */;
INSERT INTO `compras` VALUES
(1,1,'🥖 baguete',5,'Mercado'),
(2,1,'Maçãs',5,'Mercado'),
(3,1,'\\ \"; \'--',5,'Mercado'),
(4,1,'מלפפון',5,'Mercado'),
(5,2,'Café',5,'Mercado'),
(6,1,'Ovos',5,'Mercado');
/*!40000 ALTER TABLE `compras` ENABLE KEYS */;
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
/*!40000 ALTER TABLE `login_failures` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `operations`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `operations` (
  `customer_id` int(11) NOT NULL,
  `operation_key` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `digest` varchar(43) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`customer_id`,`operation_key`),
  KEY `operations_created` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `operations` WRITE;
/*!40000 ALTER TABLE `operations` DISABLE KEYS */;
INSERT INTO `operations` VALUES
(1,'158b6319-7023-447d-a27f-3216b3b5161c','Ptv_1PzL6SOqIMxDpGsQgOqhc3ggbCLYW7OtkfbBAqY',1736935201686),
(1,'2c5185c6-15ab-4259-94e8-978f806bdbd1','M7iF4tayQrEzDPiolcq0qX6bW-Wv1LZthjNYLkpqoZw',1736935201713),
(1,'9af5bd72-d1f1-4dc8-942b-17bff6d06429','TqhhZbM_1N1r-NI4f867XoN2lyN7rqVqYdlCY0NNjo8',1736935201639),
(1,'bedaab1d-df30-4784-8331-74ef7e843c86','cEjGE1DGl0LESYtcjaIXhNHwKnKVHla2lZYvQTCAELE',1736935201610),
(1,'d33d51aa-cdf2-4c13-8b09-34f61c627d39','9taEcLTeTyj6iKIXFIo0E9v6ItlIZOgO1zQkXCkYpvI',1736935201662),
(2,'5e698c8f-2e38-4bb4-905b-d90c29589986','kyCZ8-f73F_sAua0foExRSgjby9fmNHsVayAp5q_LoA',1736935201706);
/*!40000 ALTER TABLE `operations` ENABLE KEYS */;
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
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `schema_migrations` WRITE;
/*!40000 ALTER TABLE `schema_migrations` DISABLE KEYS */;
INSERT INTO `schema_migrations` VALUES
(1,'0001-shopping-list',1736935200530);
/*!40000 ALTER TABLE `schema_migrations` ENABLE KEYS */;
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
('2-gC26Vfi6OR3-Z__a5JqRcsZePMg5hgE8uLaM8hzKA',1,1736935201469,1736935201469,1738144801469,'web-21002','','10.100.100.102'),
('i50620f1g_XLUiQqXSkY34pKs3ItmUz5EbDKgMpSvYE',2,1736935201580,1736935201580,1738144801580,'web-21002','','10.100.100.103');
/*!40000 ALTER TABLE `sessions` ENABLE KEYS */;
UNLOCK TABLES;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;

