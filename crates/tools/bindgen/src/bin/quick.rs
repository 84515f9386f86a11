//! `faultline-bindgen` without the splitter, for `cargo xtask serve`. It is a program of its own so
//! that it never replaces the one that a build of the release is about to run.

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [program, folder, name] = &arguments[..] else {
        bail!("the arguments are PROGRAM.wasm FOLDER NAME");
    };
    Bindgen::new().input_path(program).out_name(name).web(true)?.typescript(false).generate(folder)
}
