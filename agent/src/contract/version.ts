/**
 * The version of Covey: of its agents (in the mesh, the catalog and `covey --version`), its
 * provider and its constructs. The packages have the same version.
 */
export const version = "0.6.0";
