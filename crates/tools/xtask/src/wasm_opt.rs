//! Making WebAssembly files small with Binaryen, on all cores.

use crate::build::PageBuild;
use crate::{paths, shell};
use anyhow::{Context, Result};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::{fs, thread};

/// The script that calls Binaryen.
pub(crate) fn script() -> PathBuf {
    paths::page_tests().join("wasm-opt.mjs")
}

/// Optimises each of the files in its place.
pub(crate) fn optimise<'a>(
    files: impl IntoIterator<Item = &'a PathBuf>,
    build: PageBuild,
) -> Result<()> {
    eprintln!("Optimising the WebAssembly");
    let mut sized = Vec::new();
    for file in files {
        let metadata = fs::metadata(file).with_context(|| file.display().to_string())?;
        sized.push((metadata.len(), file.as_path()));
    }
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let start = |share| scope.spawn(move || optimise_in_one_process(share, build));
        let workers: Vec<_> = equal_shares(sized, cores).into_iter().map(start).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("it does not panic"))
    })
}

fn optimise_in_one_process(files: Vec<&Path>, build: PageBuild) -> Result<()> {
    let mut node = shell::command("node");
    let option = match build {
        PageBuild::Release => None,
        PageBuild::DebugNames => Some("--debug-names"),
        PageBuild::Test => Some("--only-strip"),
    };
    node.arg(script()).args(option).args(files);
    shell::run_quietly(&mut node, "wasm-opt")
}

/// Divides items among at most `count` shares of about the same size, the largest item first.
fn equal_shares<T>(mut sized: Vec<(u64, T)>, count: usize) -> Vec<Vec<T>> {
    sized.sort_by_key(|(size, _)| Reverse(*size));
    let mut shares: Vec<(u64, Vec<T>)> = Vec::new();
    shares.resize_with(count.min(sized.len()), Default::default);
    for (size, item) in sized {
        let smallest = shares.iter_mut().min_by_key(|(sum, _)| *sum).expect("there is a core");
        smallest.0 += size;
        smallest.1.push(item);
    }
    shares.into_iter().map(|(_, items)| items).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_file_has_a_core_to_itself_and_no_process_starts_for_nothing() {
        let files = vec![(2, 'b'), (9, 'a'), (3, 'c'), (4, 'd')];
        assert_eq!(equal_shares(files, 2), [vec!['a'], vec!['d', 'c', 'b']]);
        assert_eq!(equal_shares(vec![(1, 'a')], 8), [['a']]);
    }
}
