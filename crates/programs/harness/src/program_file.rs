//! Finds the file that `--bin` names.

use std::env;
use std::path::{Path, PathBuf};

/// What the shells of Windows add to the name of a command. Tools such as `npx` are `.cmd` files.
const ENDINGS: &[&str] = if cfg!(windows) { &["exe", "cmd", "bat"] } else { &[] };

/// The file, or else the name as it is, for the system to find.
pub(crate) fn find(name: &Path) -> PathBuf {
    let path = Vec::from_iter(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    find_with(name, Path::new("."), &path, ENDINGS)
}

/// Maelstrom takes a bare name for a file in the current folder, so that comes before the path.
/// An ending comes before none: Gradle writes a script for Unix beside each `.bat` file.
fn find_with(name: &Path, current: &Path, path: &[PathBuf], endings: &[&str]) -> PathBuf {
    let with_ending = |folder: &Path| {
        let mut files = endings.iter().map(|ending| folder.join(name).with_added_extension(ending));
        files.find(|file| file.is_file())
    };
    let is_bare = name.components().count() == 1;
    with_ending(current)
        .or_else(|| Some(current.join(name)).filter(|file| file.is_file()))
        .or_else(|| path.iter().filter(|_| is_bare).find_map(|folder| with_ending(folder)))
        .unwrap_or_else(|| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn on_windows_a_program_is_found_without_its_ending() {
        let root = env::temp_dir().join(format!("faultline-programs-{}", std::process::id()));
        let (current, path) = (root.join("current"), [root.join("tools")]);
        let files = ["current/echo.exe", "current/app", "current/app.bat", "tools/npx.cmd"];
        for file in files.map(|file| root.join(file)) {
            fs::create_dir_all(file.parent().expect("it has a folder")).expect("it can be made");
            fs::write(file, "").expect("it can be written");
        }
        let on_windows = |name| find_with(Path::new(name), &current, &path, &["exe", "cmd", "bat"]);
        assert_eq!(on_windows("echo"), current.join("echo.exe"));
        assert_eq!(on_windows("echo.exe"), current.join("echo.exe"));
        assert_eq!(on_windows("app"), current.join("app.bat"));
        assert_eq!(on_windows("npx"), path[0].join("npx.cmd"));
        assert_eq!(on_windows("./npx"), Path::new("./npx"));
        let on_unix = |name| find_with(Path::new(name), &current, &path, &[]);
        assert_eq!([on_unix("app"), on_unix("echo")], [current.join("app"), "echo".into()]);
        fs::remove_dir_all(root).expect("it is there");
    }
}
