//! Compiles the texts: `en.ftl` in each folder of `src/`.

use faultline_catalogue::words;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets it"));
    let source = Path::new("src");
    words::rerun_if_changed(source);
    let folders = fs::read_dir(source).expect("the crate has sources").flatten();
    let folders = folders.map(|entry| entry.path());
    let files: Vec<_> = folders.map(|it| it.join("en.ftl")).filter(|it| it.is_file()).collect();
    fs::write(out.join("texts.txt"), words::write(&words::read(&files, |_| true)))
        .expect("cargo has made the folder");
}
