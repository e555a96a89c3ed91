variable "part" {}
variable "passphrase" { sensitive = true }

terraform {
  encryption {
    key_provider "pbkdf2" "key" { passphrase = var.passphrase }
    method "aes_gcm" "all" { keys = key_provider.pbkdf2.key }
    state { method = method.aes_gcm.all }
    plan { method = method.aes_gcm.all }
  }
}

module "part" { source = "./${var.part}" }
output "part" { value = var.part }
