//! `faultline exam`: writes exam sheets in several versions, and their key.

use crate::files::Files;
use crate::option_values::{number, text};
use crate::out::{CliError, ExitStatus, Out, unexpected};
use crate::{course, scenario_source};
use faultline_scenario::link;
use faultline_teaching::course::Item;
use faultline_teaching::problem::{Exam, Kind, Paper};
use lexopt::{Arg, Parser, ValueExt};
use std::hash::{BuildHasher, RandomState};

const HELP: &str = "\
faultline exam KIND... -o FILE.html [options]
faultline exam COURSE -o FILE.html [options]

Writes exam sheets to FILE.html and their answer key to FILE.key.html; print both from a browser.
Every version has its own variant of each problem. faultline problem lists the kinds, and a kind
that is named twice gives two problems. COURSE is a file or a link; the exam takes its title and its
kinds of problem, and draws new variants.
An earlier exam of the same name is kept as FILE.former-1.html and FILE.key.former-1.html.

  --out FILE          where the sheets go; -o is short for it
  --versions N        how many versions, up to 100 (default 2)
  --title TEXT        the heading of each sheet
  --code TEXT         decides the variants, so the same code gives the same exam again. Without it
                      a random code is used. It is printed on the key, but not on the sheets

Exit code: 0 success; 2 bad input.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut kinds, mut versions) = (Vec::new(), 2);
    let (mut file, mut title, mut code) = (None, None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("out") | Arg::Short('o') => file = Some(text(parser)?),
            Arg::Long("versions") => versions = number(parser, "--versions")?,
            Arg::Long("title") => title = Some(text(parser)?),
            Arg::Long("code") => code = Some(text(parser)?),
            Arg::Value(name) => {
                kinds.extend(kinds_in(&name.string()?, &mut title, &mut out.files)?);
            }
            other => return Err(unexpected(other, HELP)),
        }
    }
    if kinds.is_empty() {
        return Err(CliError::missing("a kind of problem, or a course with problems", "exam"));
    }
    let no_file = || CliError::missing("-o FILE.html", "exam");
    let file = file.ok_or_else(no_file)?;
    let is_html = |ending: &str| ["html", "htm"].contains(&ending.to_lowercase().as_str());
    let (stem, ending) = file.rsplit_once('.').filter(|it| is_html(it.1)).ok_or_else(no_file)?;
    let code = code.unwrap_or_else(|| Exam::code_from(RandomState::new().hash_one(0)));
    let versions = usize::try_from(versions).unwrap_or(usize::MAX);
    let mut exam = Exam::new(&title.unwrap_or_default(), kinds, versions, &code)?;
    while exam.work()? {}
    let (sheets, key) = (exam.html(Paper::Sheets), exam.html(Paper::Key));
    let papers = [(&*file, &*sheets), (&format!("{stem}.key.{ending}"), &key)];
    // The earlier sheets may have been printed, and their code is only on their key.
    out.files.write_keeping_former(&papers)?;
    papers.iter().for_each(|(file, html)| course::print_size(file, html.as_bytes()));
    out.line(&format!("{} with the code {code}", course::counted(versions, "version")))?;
    Ok(ExitStatus::Success)
}

/// The kinds that an argument names. A course also gives its title, unless there is one already.
fn kinds_in(
    name: &str,
    title: &mut Option<String>,
    files: &mut Files,
) -> Result<Vec<&'static Kind>, CliError> {
    let kinds = Kind::list(name);
    if kinds.is_ok() || !(scenario_source::is_file(name) || link::is_in(name)) {
        return Ok(kinds?);
    }
    files.protect_argument(name);
    let course = course::find(name)?;
    title.get_or_insert_with(|| course.title().to_owned());
    Ok(course.items().iter().filter_map(Item::problem_kind).collect())
}
