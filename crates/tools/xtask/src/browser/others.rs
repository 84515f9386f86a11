//! Finds Firefox and WebKit, or installs Debian's. Where one cannot be had, its journey is skipped
//! with the reason.

use super::{apt, first_on_path, has_apt, is_root};
use crate::shell;
use anyhow::{Result, anyhow, ensure};
use std::ffi::OsString;
use std::path::PathBuf;

/// A browser beside Chromium.
struct Engine {
    name: &'static str,
    /// Names its program for `tests/page/engines/`; with `_MISSING`, says why there is none.
    variable: &'static str,
    /// The best first.
    programs: &'static [&'static str],
    /// What has to be on the path as well.
    helpers: &'static [&'static str],
    packages: &'static [&'static str],
    is_only_for_linux: bool,
}

const FIREFOX: Engine = Engine {
    name: "Firefox",
    variable: "FIREFOX",
    // A whole path stays as it is when it is joined to a folder of the path.
    programs: &[
        "firefox-esr",
        "firefox",
        "/Applications/Firefox.app/Contents/MacOS/firefox",
        r"C:\Program Files\Mozilla Firefox\firefox.exe",
    ],
    helpers: &[],
    packages: &["firefox-esr"],
    is_only_for_linux: false,
};

const WEBKIT: Engine = Engine {
    name: "WebKit",
    variable: "WEBKIT_DRIVER",
    programs: &["WebKitWebDriver"],
    helpers: &["Xvfb"],
    packages: &["webkit2gtk-driver", "xvfb"],
    is_only_for_linux: true,
};

/// The program of a browser, or why this machine cannot have it.
type Found = Result<PathBuf, String>;
type Variables = Vec<(String, OsString)>;

/// The environment for the tests of the page. Installs what is missing.
pub(crate) fn variables() -> Result<Variables> {
    let mut variables = Vec::new();
    for engine in [FIREFOX, WEBKIT] {
        let found = engine.find_or_install()?;
        if let Err(reason) = &found {
            eprintln!("The journey in {} is skipped: {reason}", engine.name);
        }
        variables.extend(engine.variables(found));
    }
    Ok(variables)
}

impl Engine {
    /// Both are set, so that none that is left in the environment skips a journey.
    fn variables(&self, found: Found) -> [(String, OsString); 2] {
        let (program, reason) = match found {
            Ok(program) => (program.into(), OsString::new()),
            Err(reason) => (OsString::new(), reason.into()),
        };
        [(self.variable.to_owned(), program), (format!("{}_MISSING", self.variable), reason)]
    }

    /// An error if it should be there and is not.
    fn find_or_install(&self) -> Result<Found> {
        if let Some(named) = std::env::var_os(self.variable).filter(|name| !name.is_empty()) {
            let named = PathBuf::from(named);
            let shown = named.display();
            ensure!(named.is_file(), "{} names {shown}, which is not a file", self.variable);
            return Ok(Ok(named));
        }
        if let Some(found) = self.on_path() {
            return Ok(Ok(found));
        }
        if let Some(reason) = self.obstacle(cfg!(target_os = "linux"), has_apt(), is_root()) {
            return Ok(Err(reason));
        }
        eprintln!("Installing {} with apt-get", self.name);
        if self.install().is_err() {
            // The lists may be old or missing. Installing again tells whether that mattered.
            let _ = shell::capture(&mut apt(&["update"]));
            if let Err(error) = self.install() {
                // `--simulate` needs no network, and fails if the lists lack a package.
                let is_known = shell::capture(apt(&["install", "--simulate"]).args(self.packages))?;
                ensure!(!is_known.status.success(), "{} was not installed: {error:#}", self.name);
                return Ok(Err(format!("apt-get knows no {}", self.packages.join(" with "))));
            }
        }
        let found = self.on_path();
        found.map(Ok).ok_or_else(|| anyhow!("{} was installed, but is not on the path", self.name))
    }

    fn on_path(&self) -> Option<PathBuf> {
        let has_helpers = self.helpers.iter().all(|name| first_on_path(&[name]).is_some());
        first_on_path(self.programs).filter(|_| has_helpers)
    }

    /// Why it cannot be installed from here.
    fn obstacle(&self, is_linux: bool, has_apt: bool, is_root: bool) -> Option<String> {
        if self.is_only_for_linux && !is_linux {
            Some("WebKitGTK exists only for Linux".to_owned())
        } else if !has_apt {
            let programs = [&self.programs[..1], self.helpers].concat().join(" and ");
            Some(format!("install {programs}, or let {} name the program", self.variable))
        } else if !is_root {
            Some(format!("run `sudo apt-get install --yes {}`", self.packages.join(" ")))
        } else {
            None
        }
    }

    fn install(&self) -> Result<()> {
        // Another program may be installing something else.
        let wait = "DPkg::Lock::Timeout=300";
        let mut install = apt(&["-o", wait, "install", "--yes", "--no-install-recommends"]);
        shell::run_quietly(install.args(self.packages), "apt-get install")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_that_cannot_be_installed_says_what_would_help() {
        let reason = |engine: Engine, [is_linux, has_apt, is_root]: [bool; 3]| {
            engine.obstacle(is_linux, has_apt, is_root).unwrap_or_default()
        };
        assert_eq!(reason(WEBKIT, [true; 3]), "");
        assert_eq!(reason(WEBKIT, [false; 3]), "WebKitGTK exists only for Linux");
        assert!(reason(WEBKIT, [true, true, false]).ends_with("--yes webkit2gtk-driver xvfb`"));
        assert!(reason(WEBKIT, [true, false, true]).contains("WebKitWebDriver and Xvfb"));
        assert!(reason(FIREFOX, [false; 3]).ends_with("let FIREFOX name the program"));
    }

    #[test]
    fn a_journey_is_skipped_only_with_a_reason() {
        let told = |found| FIREFOX.variables(found).map(|(name, it)| format!("{name}={it:?}"));
        assert_eq!(told(Ok("fox".into())), [r#"FIREFOX="fox""#, r#"FIREFOX_MISSING="""#]);
        assert_eq!(told(Err("why".into())), [r#"FIREFOX="""#, r#"FIREFOX_MISSING="why""#]);
    }
}
