resource "covey_cluster" "prod" {
  name   = "prod"
  voters = { a = "10.0.0.11" }
}

resource "covey_volume" "uploads" {
  name      = "uploads"
  cluster   = covey_cluster.prod.access_key
  size_mib  = 20480
  snapshots = { every_ms = 3600000, keep = 3 }
}

resource "covey_service" "files" {
  name    = "files"
  cluster = covey_cluster.prod.access_key
  image   = "nginx:stable"
  volumes = [{ volume = covey_volume.uploads.name, target = "/usr/share/nginx/html" }]
}
