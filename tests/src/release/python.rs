//! The module for Python: its names, signatures and results. It is laid out in a folder as its
//! wheel would install it, with the program of these tests.

use crate::commands::{PROGRAM, new_path, small_site, without_sentences};
use crate::records::{Observed, Topic, file_names, text};
use serde_json::{Value, json};
use std::env::consts::EXE_SUFFIX;
use std::path::Path;
use std::process::Command;
use std::{fs, io};

pub(crate) const PYTHON: Topic = Topic { file: "python", inputs, observe };

/// The scripts in `files/python/`. Each prints one value of JSON.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let names = file_names(&folder.join("files/python")).into_iter();
    let input =
        |name| (format!("python/{name}"), json!({ "script": format!("files/python/{name}") }));
    names.filter(|name| name.ends_with(".py")).map(input).collect()
}

fn install(folder: &Path) -> io::Result<()> {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../packages/python/faultline");
    let (module, information) =
        (folder.join("faultline"), folder.join("faultline_lab-0.dist-info"));
    fs::create_dir_all(module.join("bin"))?;
    for name in file_names(&source) {
        fs::copy(source.join(&name), module.join(&name))?;
    }
    fs::hard_link(PROGRAM, module.join(format!("bin/faultline{EXE_SUFFIX}")))?;
    fs::create_dir_all(&information)?;
    fs::write(information.join("METADATA"), "Name: faultline-lab\nVersion: 0\n")
}

fn observe(folder: &Path, given: &Value) -> Observed {
    let packages = new_path();
    install(&packages)?;
    let output = Command::new("python3")
        .arg(text(given, "script"))
        .current_dir(folder)
        .env("PYTHONPATH", &packages)
        .env("FAULTLINE_SITE", small_site())
        .output()
        .map_err(|error| format!("python3 cannot be started: {error}"))?;
    fs::remove_dir_all(packages)?;
    let printed = serde_json::from_slice(&output.stdout);
    Ok(without_sentences(
        printed.map_err(|_| String::from_utf8_lossy(&output.stderr).into_owned())?,
    ))
}
