//! Finds a Chromium, or installs Debian's. [`others`] does that for Firefox and WebKit.

pub(crate) mod others;

use crate::shell;
use anyhow::{Context, Result, bail};
use std::path::PathBuf;
use std::process::Command;

/// Chromium without its windows. With it the tests of the page take half the time.
const HEADLESS_SHELL: &str = "chromium-headless-shell";
/// The best first.
const CHROMIUM_PROGRAMS: [&str; 5] =
    [HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];
/// What to run where apt-get exists, but may not be used without a password.
const INSTALL_HINT: &str = "run `sudo apt-get update && sudo apt-get install --yes chromium`, \
                    or let CHROMIUM name one that is there";

/// The Chromium that `CHROMIUM` names, or one on the path. None if Debian's can be installed.
fn find_or_check_installable() -> Result<Option<PathBuf>> {
    if let Some(named) = std::env::var_os("CHROMIUM").filter(|name| !name.is_empty()) {
        let named = PathBuf::from(named);
        if named.is_file() {
            return Ok(Some(named));
        }
        bail!("CHROMIUM names {}, which is not a file", named.display());
    }
    if let Some(found) = on_path() {
        return Ok(Some(found));
    }
    if !has_apt() {
        bail!("Chromium is missing: install it, or let CHROMIUM name one that is there");
    }
    if !is_root() {
        bail!("Chromium is missing: {INSTALL_HINT}");
    }
    Ok(None)
}

/// Returns a Chromium that is there, or Debian's, installed now.
pub(crate) fn find_or_install() -> Result<PathBuf> {
    if let Some(found) = find_or_check_installable()? {
        return Ok(found);
    }
    eprintln!("Installing Chromium with apt-get");
    // Not every distribution has the shell, and the tests pass without.
    if install_shell().is_err() {
        install(run)?;
        if let Err(error) = install_shell() {
            eprintln!("Going on without {HEADLESS_SHELL}: {error:#}");
        }
    }
    match on_path() {
        Some(found) => Ok(found),
        None => bail!("apt-get installed Chromium, but it is not on the path: set CHROMIUM"),
    }
}

/// Of all that Debian recommends with it, the tests need only a font with the widths of Helvetica.
fn install_shell() -> Result<()> {
    let mut install = apt(&["install", "--yes", "--no-install-recommends"]);
    run(install.args([HEADLESS_SHELL, "fonts-liberation"]), "apt-get install")
}

fn run(apt: &mut Command, name: &str) -> Result<()> {
    shell::run_quietly(apt, name)
}

/// Installs Debian's Chromium. The package lists may be old or missing, so they are updated if that
/// fails; if the update fails as well, the network is the reason.
fn install(run: fn(&mut Command, &str) -> Result<()>) -> Result<()> {
    if run(&mut apt(&["install", "--yes", "chromium"]), "apt-get install").is_ok() {
        return Ok(());
    }
    // Without this option apt-get reports success even if it could fetch nothing.
    let update = run(&mut apt(&["-o", "APT::Update::Error-Mode=any", "update"]), "apt-get update");
    // An unrelated package list may be unreachable; that does not matter.
    let outcome = run(&mut apt(&["install", "--yes", "chromium"]), "apt-get install");
    outcome.map_err(|error| update.err().unwrap_or(error)).with_context(|| {
        format!("Chromium could not be installed: when the network is open, {INSTALL_HINT}")
    })
}

fn apt(arguments: &[&str]) -> Command {
    let mut apt = shell::command("apt-get");
    apt.env("DEBIAN_FRONTEND", "noninteractive").args(arguments);
    apt
}

fn on_path() -> Option<PathBuf> {
    first_on_path(&CHROMIUM_PROGRAMS)
}

fn first_on_path(programs: &[&str]) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    let places = |name| std::env::split_paths(&path).map(move |folder| folder.join(name));
    programs.iter().flat_map(places).find(|candidate| candidate.is_file())
}

fn has_apt() -> bool {
    shell::capture(shell::command("apt-get").arg("--version")).is_ok()
}

/// Only root can install without a password.
fn is_root() -> bool {
    shell::stdout_of(shell::command("id").arg("-u")).is_ok_and(|id| id == "0")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_the_network_the_one_command_and_the_reason_are_told() {
        let error = install(|_, name| bail!("{name} failed: Temporary failure resolving"));
        let error = format!("{:#}", error.expect_err("nothing works"));
        assert!(error.contains("sudo apt-get update && sudo apt-get install --yes chromium"));
        assert!(error.ends_with("apt-get update failed: Temporary failure resolving"), "{error}");
        assert_eq!(error.lines().count(), 1);
    }

    #[test]
    fn a_list_that_is_out_of_reach_does_not_matter_if_chromium_can_be_had() {
        fn only_update_fails(apt: &mut Command, name: &str) -> Result<()> {
            // The first attempt fails because the lists are missing, the second one succeeds.
            static ATTEMPTS: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
            let attempt = ATTEMPTS.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
            let update = apt.get_args().any(|argument| argument == "update");
            if update || attempt == 0 { bail!("{name} failed") } else { Ok(()) }
        }
        install(only_update_fails).expect("the second attempt succeeds");
    }
}
