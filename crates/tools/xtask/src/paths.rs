//! Paths of the repository.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// Three folders above this crate; fixed when xtask is compiled.
static ROOT: LazyLock<PathBuf> = LazyLock::new(|| {
    let crate_folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = crate_folder.ancestors().nth(3).unwrap_or(crate_folder);
    // On Windows a canonical path has a prefix that many programs do not understand.
    if cfg!(windows) { root.to_owned() } else { root.canonicalize().unwrap_or_default() }
});

/// The root of the repository.
pub(crate) fn root() -> &'static Path {
    &ROOT
}

/// A path in the repository.
pub(crate) fn in_repo(path: &str) -> PathBuf {
    root().join(path)
}

/// A path relative to the root of the repository, for messages.
pub(crate) fn relative_path(path: &Path) -> String {
    path.strip_prefix(root()).unwrap_or(path).display().to_string()
}

/// Where tools are installed: `.tools/`, ignored by git, or the folder in `FAULTLINE_TOOLS`.
pub(crate) fn tools() -> PathBuf {
    match std::env::var_os("FAULTLINE_TOOLS") {
        Some(folder) if !folder.is_empty() => root().join(PathBuf::from(folder)),
        _ => in_repo(".tools"),
    }
}

/// Cargo's target folder.
pub(crate) fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(folder) if !folder.is_empty() => root().join(PathBuf::from(folder)),
        _ => in_repo("target"),
    }
}

/// The finished page.
pub(crate) fn dist() -> PathBuf {
    in_repo("dist")
}

/// The folder of the browser tests, which also holds the packages of Node.
pub(crate) fn page_tests() -> PathBuf {
    in_repo("tests/page")
}
