//! Chooses the wasm-bindgen that binds the page. Optimised it takes half the time, but optimising
//! it takes minutes. So that is done in the background, once the first page is there.

use crate::{build, paths, shell};
use anyhow::Result;
use std::process::{Child, Command};

const PROFILE: &str = "tool";

#[derive(Default)]
pub(super) struct Bindgen {
    /// The process that compiles the optimised one.
    compiler: Option<Child>,
}

impl Bindgen {
    /// Begins to compile the optimised one, unless that has begun.
    pub(super) fn optimise(&mut self) -> Result<()> {
        if self.compiler.is_none() {
            let mut cargo = shell::patient_command("cargo");
            cargo.args(["build", "--quiet", "--profile", PROFILE, "--no-default-features"]);
            cargo.args(["--package", build::BINDGEN, "--bin", build::QUICK_BINDGEN]);
            self.compiler = Some(shell::spawn(&mut cargo)?);
        }
        Ok(())
    }

    /// Stops using the optimised one, because its sources have changed.
    pub(super) fn discard_optimised(&mut self) {
        // The process may have ended.
        if let Some(mut compiler) = self.compiler.take() {
            let _ = compiler.kill();
            let _ = compiler.wait();
        }
    }

    /// A command for the faster of those that are ready.
    pub(super) fn command(&mut self) -> Command {
        let status = self.compiler.as_mut().and_then(|compiler| compiler.try_wait().ok()?);
        if status.is_some_and(|status| status.success()) {
            Command::new(paths::target().join(PROFILE).join(build::QUICK_BINDGEN))
        } else {
            build::tool(build::QUICK_BINDGEN)
        }
    }
}
