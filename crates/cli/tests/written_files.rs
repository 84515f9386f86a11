//! No command replaces one of its inputs, and former grades and exams are kept.
#![cfg(unix)]

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use walkdir::WalkDir;

const SCRIPT: &str = "raft A B C\nA times out\n> A is elected.\n";
const HOMEWORK: &str = "title = 'T'\nitems = [{ problem = 'paxos-value' }]";
const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/courses");
const PAGE: &str = r#"<head><meta name="languages" content="en,English"></head>
    <script id="faultline-opens" type="application/json">{}</script>"#;
const INPUTS: [(&str, &str); 17] = [
    ("s.txt", SCRIPT),
    ("logs.txt", include_str!("../../../examples/logs.txt")),
    ("trace.log", include_str!("../../../examples/order.log")),
    ("program.js", "// It answers nothing.\n"),
    ("assignment.toml", include_str!("../../../examples/assignment.toml")),
    ("homework.toml", HOMEWORK),
    ("quiz.key.html", HOMEWORK),
    ("roster.csv", "name,id\nAnn Østby,701"),
    ("metadata.json", r#"{"users":[]}"#),
    ("class/bob/essay.txt", "An essay"),
    ("test/history.jsonl", include_str!("../../../examples/stale-read.jsonl")),
    ("test/node-logs/n0.log", "started"),
    ("french/page.po", "msgid \"\"\nmsgstr \"Language: fr\\n\"\n"),
    ("site/index.html", PAGE),
    ("site/faultline.html", PAGE),
    ("current", "n0"),
    ("notes/index.html", "<head></head><pre><code class=\"language-faultline\">echo</code></pre>"),
];

/// A call for each way to write, and the inputs that are tried as its `OUT`. `<` redirects the
/// standard input.
const WRITING: [(&str, &str); 24] = [
    ("run s.txt --log none --history OUT", "s.txt"),
    ("run - --log none --history OUT <s.txt", "s.txt"),
    ("run /dev/stdin --log none --history OUT <s.txt", "s.txt"),
    ("story s.txt --handout OUT", "s.txt"),
    ("ask logs.txt leaders --output OUT", "logs.txt"),
    ("sweep s.txt --seeds 1 --metrics messages --resume --out OUT", "s.txt"),
    ("draw s.txt --steps -o OUT", "s.txt"),
    ("draw echo --at 1ms --lang french -o OUT", "french/page.po"),
    ("draw store -o OUT", "test/history.jsonl test/node-logs/n0.log"),
    ("open s.txt --out OUT", "s.txt site/faultline.html"),
    ("exam homework.toml --out OUT", "homework.toml"),
    ("course course.toml --html OUT", "course.toml site/faultline.html"),
    ("course course.toml --html new.html --scorm OUT", "course.toml"),
    ("grade course.toml class --roster roster.csv --out OUT", "course.toml roster.csv"),
    ("grade course.toml class --out OUT", "class/ann.txt class/bob/essay.txt"),
    ("grade - class --out OUT <course.toml", "course.toml"),
    ("grade course.toml class --gradescope --metadata metadata.json --out OUT", "metadata.json"),
    ("exercise echo program.js --out OUT", "program.js"),
    ("exercise assignment.toml - --out OUT <program.js", "assignment.toml program.js"),
    ("import trace.log --out OUT", "trace.log"),
    ("import - --out OUT <trace.log", "trace.log"),
    ("import test --out OUT", "test/history.jsonl test/node-logs/n0.log"),
    ("translate update OUT --story s.txt --to fr", "s.txt"),
    ("translate install french OUT", "french/page.po"),
];

/// Calls that derive the name of a file which is an input, and the words of their refusal.
const DERIVING: [(&str, &str); 4] = [
    ("exam quiz.key.html --out quiz.html", "would replace"),
    ("grade course.toml class --runs class", "needs a new or empty folder"),
    ("test -w echo --nodes-file current --store . --bin true", "would replace"),
    ("figures notes --site /lab/ --into index.html", "is in the way"),
];

/// The commands that write no file, and the options whose files are only read.
const ONLY_READING: &str = "list check explore linearize script link serve problem help \
    --roster --metadata --nodes-file";

/// A new folder with the inputs.
fn folder(test: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("written-files").join(test);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("an earlier run made it");
    }
    for (name, text) in INPUTS {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it is writable");
        fs::write(path, text).expect("it is writable");
    }
    for (stored, name) in [("course.toml", "course.toml"), ("receipts/ann.txt", "class/ann.txt")] {
        fs::copy(Path::new(STORED).join(stored), folder.join(name)).expect("it is stored");
    }
    fs::create_dir(folder.join("store")).expect("it is writable");
    symlink("../test", folder.join("store/latest")).expect("it is writable");
    folder
}

/// The exit code and all that a call prints.
fn call(folder: &Path, line: &str) -> (i32, String) {
    call_with(folder, line, "")
}

/// The same with a path, which may have spaces, in place of `OUT`.
fn call_with(folder: &Path, line: &str, out: &str) -> (i32, String) {
    let (line, input) = line.split_once(" <").map_or((line, None), |(line, it)| (line, Some(it)));
    let input = input.map(|name| File::open(folder.join(name)).expect("it is there"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(line.split(' ').map(|word| if word == "OUT" { out } else { word }));
    command.current_dir(folder).env("FAULTLINE_SITE", "site");
    let said = command.stdin(input.map_or(Stdio::null(), Stdio::from)).output().expect("it starts");
    let text = String::from_utf8_lossy(&[said.stdout, said.stderr].concat()).into_owned();
    (said.status.code().expect("no signal ended it"), text)
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = WalkDir::new(folder).into_iter().flatten().map(walkdir::DirEntry::into_path);
    paths.filter_map(|path| Some((path.clone(), fs::read(path).ok()?))).collect()
}

fn read(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).expect(name)
}

/// Makes links to a file, and returns the ways to name it. `exam` takes only those of HTML.
fn spellings(folder: &Path, input: &str) -> [String; 6] {
    for link in ["symbolic.html", "hard.html", "linked"] {
        let _ = fs::remove_file(folder.join(link));
    }
    symlink(input, folder.join("symbolic.html")).expect("it is writable");
    fs::hard_link(folder.join(input), folder.join("hard.html")).expect("it is writable");
    symlink(".", folder.join("linked")).expect("it is writable");
    let absolute = folder.join(input).display().to_string();
    let [dotted, linked] = ["site/..", "linked"].map(|way| format!("{way}/{input}"));
    [input.into(), absolute, dotted, linked, "symbolic.html".into(), "hard.html".into()]
}

#[test]
fn no_command_replaces_an_input_under_any_spelling_of_its_path() {
    let folder = folder("inputs");
    let refuses = |line: &str, out: &str, words: &str| {
        let before = contents(&folder);
        let (code, said) = call_with(&folder, line, out);
        assert!(code == 2 && said.contains(words), "{line}, {out}: {said}");
        assert!(contents(&folder) == before, "{line} has changed a file");
    };
    for (line, inputs) in WRITING {
        for input in inputs.split(' ') {
            let names = spellings(&folder, input).into_iter();
            for name in names.filter(|name| !line.starts_with("exam") || name.ends_with(".html")) {
                refuses(line, &name, "would replace");
            }
        }
    }
    DERIVING.into_iter().for_each(|(line, words)| refuses(line, "", words));
}

#[test]
fn every_command_and_option_that_names_a_file_is_tried() {
    let folder = folder("listed");
    let only_reads = |word: &str| ONLY_READING.split(' ').any(|known| known == word);
    let (_, overview) = call(&folder, "--help");
    let commands =
        overview.lines().filter_map(|it| it.strip_prefix("faultline ")?.split(' ').next());
    for command in commands.filter(|command| *command != "COMMAND") {
        let lines = WRITING.iter().chain(&DERIVING).map(|(line, _)| line.split(' '));
        let tried: Vec<&str> =
            lines.filter(|words| words.clone().next() == Some(command)).flatten().collect();
        assert_ne!(tried.is_empty(), !only_reads(command), "{command} is in neither list, or both");
        let (_, help) = call(&folder, &format!("{command} --help"));
        for line in help.lines().filter(|line| line.starts_with("  -")) {
            let words: Vec<&str> = line.split([' ', ',']).filter(|it| !it.is_empty()).collect();
            if matches!(words.get(1), Some(&"FILE" | &"FOLDER")) {
                assert!(tried.contains(&words[0]) || only_reads(words[0]), "{command} {line}");
            }
        }
    }
}

#[test]
fn only_the_writer_and_the_rows_of_a_sweep_open_a_file_for_writing() {
    let writes =
        ["fs::write", "fs::rename", "fs::copy", "File::create", "File::options", "OpenOptions"];
    for (path, bytes) in contents(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src")) {
        let source = String::from_utf8_lossy(&bytes);
        let code = source.split("#[cfg(test)]").next().unwrap_or_default();
        let may_write = path.ends_with("src/files.rs") || path.ends_with("src/row_output.rs");
        assert!(may_write || !writes.iter().any(|it| code.contains(it)), "{}", path.display());
    }
}

#[test]
fn a_result_that_is_no_input_is_written_again_even_beside_the_inputs() {
    let folder = folder("again");
    for line in [
        "draw echo --at 1ms --lang french -o french/picture.svg",
        "open s.txt -o site/story.html",
        "import trace.log -o /dev/null",
        "grade course.toml class/ann.txt -o grades.csv",
        "exam paxos-value --code 7 -o exam.html",
    ] {
        assert_eq!(call(&folder, line).0, 0, "{line}");
        let first = contents(&folder);
        assert_eq!(call(&folder, line).0, 0, "{line}");
        assert!(contents(&folder) == first, "{line} has left another file");
    }
}

#[test]
fn every_former_table_of_grades_is_kept_and_is_not_taken_for_a_receipt() {
    let folder = folder("grades");
    fs::remove_dir_all(folder.join("class/bob")).expect("it is there");
    for (name, flags) in [("grades", ""), ("import", " --roster roster.csv --for-import")] {
        let line = format!("grade course.toml class -o class/{name}.csv{flags}");
        for number in 1..=2 {
            let corrected = format!("name;score\nAnn;{number}");
            fs::write(folder.join(format!("class/{name}.csv")), &corrected)
                .expect("it is writable");
            let (code, said) = call(&folder, &line);
            let former = format!("class/{name}.former-{number}.csv");
            assert!(code == 0 && said.contains(&former), "{said}");
            assert_eq!(read(&folder, &former), corrected);
            assert!(read(&folder, &format!("class/{name}.csv")).contains("Ann Østby"));
        }
        fs::remove_file(folder.join(format!("class/{name}.csv"))).expect("it was written");
    }
}

#[test]
fn the_sheets_and_the_key_of_a_former_exam_are_kept_under_one_number() {
    let folder = folder("exam");
    let pair =
        |mark: &str| ["exam", "exam.key"].map(|it| read(&folder, &format!("{it}{mark}.html")));
    assert_eq!(call(&folder, "exam paxos-value -o exam.html").0, 0);
    let printed = pair("");
    fs::write(folder.join("exam.key.former-1.html"), "older").expect("it is writable");
    assert_eq!(call(&folder, "exam paxos-value -o exam.html").0, 0);
    assert!(pair(".former-2") == printed && pair("")[1] != printed[1]);
    assert_eq!(read(&folder, "exam.key.former-1.html"), "older");
}

#[test]
fn an_update_keeps_the_link_and_the_permissions_of_its_file_and_the_files_beside_it() {
    let folder = folder("update");
    let (real, link) = (folder.join("french/page.po"), folder.join("story.po"));
    fs::set_permissions(&real, fs::Permissions::from_mode(0o600)).expect("it is ours");
    symlink(&real, &link).expect("it is writable");
    let beside = ["story.po.new", "french/page.po.new-1"];
    beside.iter().for_each(|name| fs::write(folder.join(name), SCRIPT).expect("it is writable"));
    assert_eq!(call(&folder, "translate update story.po --story story.po.new").0, 0);
    assert!(link.is_symlink() && read(&folder, "french/page.po").contains("A is elected."));
    assert_eq!(fs::metadata(real).expect("it is there").permissions().mode() & 0o777, 0o600);
    assert_eq!(beside.map(|name| read(&folder, name)), [SCRIPT; 2]);
}
