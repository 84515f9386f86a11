//! `faultline figures`: checks the scripts in a built site, and turns them into figures.
//!
//! Everything is read, played and drawn before the first file is written.

mod block;
mod html;
mod markdown;
mod own_files;
mod page_copy;
mod pages;
mod playing;
mod tag;

use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::po_files::flaw;
use crate::progress::Progress;
use lexopt::{Arg, Parser};
use own_files::{Files, OwnFolder};
use pages::Page;
use std::path::{Path, PathBuf};

const HELP: &str = "\
faultline figures FOLDER [--site URL] [--into NAME]
faultline figures --check PATH...

Turns the scripts in a built site into figures. Run it after your generator, on the folder that you
publish, such as public, site, _site or dist. It plays every fenced block faultline and every
<fault-line> with a script, draws their steps, copies Faultline into the site, and adds one script
tag to each page. If a script has a fault, nothing is written.

  --check             only play the scripts. It takes folders and files, in HTML or Markdown
  --site URL          use the Faultline that is hosted there, instead of a copy
  --into NAME         the folder inside the site for the pictures and the copy, instead of faultline

Exit code: 0 success, 1 an expectation does not hold or a violation was not expected, 2 a line
cannot happen, no script was found, or other bad input.
";

/// The folder of the pictures, inside our own.
const PICTURES: &str = "figures/";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut paths, mut only_checks) = (Vec::new(), false);
    let (mut site, mut into) = (None, "faultline".to_owned());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("check") => only_checks = true,
            Arg::Long("site") => site = Some(tag::read_site(&text(parser)?)?),
            Arg::Long("into") => into = own_files::read_name(&text(parser)?)?,
            Arg::Value(path) => paths.push(PathBuf::from(path)),
            other => return Err(unexpected(other, HELP)),
        }
    }
    match &paths[..] {
        [] => Err(CliError::missing("the folder of a built site", "figures")),
        _ if only_checks => check(&paths),
        [folder] if folder.is_dir() => publish(folder, &into, site.as_deref()),
        [file] if file.exists() => {
            Err(flaw(file, "this is a file; name the folder of the site, or add --check"))
        }
        [missing] => Err(flaw(missing, "there is no such folder; build your site first")),
        _ => Err(CliError::bad_input("name one folder, or add --check")),
    }
}

fn check(paths: &[PathBuf]) -> Result<ExitStatus, CliError> {
    let pages = pages::read_sources(paths)?;
    let (status, _) = playing::play(&pages, playing::Goal::Check);
    if status == ExitStatus::Success {
        print_to_stderr(&format!("Checked {}, and found no fault.", summary(&pages)));
    }
    Ok(status)
}

fn publish(root: &Path, into: &str, site: Option<&str>) -> Result<ExitStatus, CliError> {
    let pages = pages::read_site(root)?;
    let (status, mut files) = playing::play(&pages, playing::Goal::Draw);
    if status != ExitStatus::Success {
        print_to_stderr("Nothing was written.");
        print_to_stderr("For the lines in your Markdown: faultline figures --check SOURCE-FOLDER");
        return Ok(status);
    }
    if site.is_none() {
        files.extend(page_copy::files()?);
    }
    let progress = Progress::new(|_| "writing the files".to_owned());
    // In this order, no page ever names a file that is missing.
    let folder = OwnFolder::open(root.join(into))?;
    folder.add(&files)?;
    for page in pages.iter().filter(|page| page.takes_tag) {
        if let Some(tagged) = tag::added_to(page, root, into, site)? {
            folder.replace(&page.path, &tagged)?;
        }
    }
    folder.keep_only(&files)?;
    drop(progress);
    let (figures, size, root) = (summary(&pages), size(&files), root.display());
    print_to_stderr(&format!("Checked and drew {figures}. The folder {into} has {size}."));
    print_to_stderr(&format!("Publish {root}, or try it: python3 -m http.server -d {root}"));
    Ok(status)
}

fn summary(pages: &[Page]) -> String {
    let counted = |count, noun| format!("{count} {noun}{}", if count == 1 { "" } else { "s" });
    let counts = pages.iter().map(|page| page.blocks.len()).filter(|count| *count > 0);
    format!("{} in {}", counted(counts.clone().sum(), "figure"), counted(counts.count(), "file"))
}

fn size(files: &Files) -> String {
    match files.values().map(Vec::len).sum::<usize>().div_ceil(1_000) {
        kilobytes @ ..1_000 => format!("{kilobytes} kB"),
        kilobytes => format!("{} MB", kilobytes.div_ceil(1_000)),
    }
}
