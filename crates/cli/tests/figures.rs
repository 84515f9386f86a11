//! `faultline figures` reports every fault, and loses nothing that is in a site.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const SCRIPT: &str = "raft A B C\nB times out\n> Zoë leads.";

fn page(script: &str) -> String {
    format!("<!doctype html><title>é</title>\n<pre class=faultline>\n{script}</pre>")
}

/// A folder with a built site in `site/`, and a tiny stand-in for the page in `page/`.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let folder = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join("figures").join(name));
        let _ = fs::remove_dir_all(&folder.0);
        let forms = ["a.wasm", "a.wasm.xz", "b.json", "b.json.gz"];
        for name in ["index.html", "faultline.html", "manual/index.html"].iter().chain(&forms) {
            folder.write(&format!("page/{name}"), "<meta content='en,English|'><title></title>");
        }
        folder.write("site/index.html", page(SCRIPT));
        folder
    }

    fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it is writable");
        fs::write(path, contents).expect("it is writable");
    }

    fn files(&self, inside: &str) -> BTreeMap<String, Vec<u8>> {
        let mut files = BTreeMap::new();
        for entry in fs::read_dir(self.0.join(inside)).expect("it is there").flatten() {
            let name = format!("{inside}/{}", entry.file_name().display());
            match fs::read(entry.path()) {
                Ok(bytes) => drop(files.insert(name, bytes)),
                Err(_) => files.extend(self.files(&name)),
            }
        }
        files
    }

    /// Runs the command, which has to exit with this code, and returns what it says.
    fn run(&self, arguments: &str, code: i32) -> String {
        let mut program = Command::new(env!("CARGO_BIN_EXE_faultline"));
        program.arg("figures").args(arguments.split(' ')).current_dir(&self.0);
        let ended = program.env("FAULTLINE_SITE", "page").output().expect("it starts");
        let said = String::from_utf8_lossy(&ended.stderr).replace('\\', "/");
        assert_eq!(ended.status.code(), Some(code), "{said}");
        said
    }
}

#[test]
fn a_block_can_hold_a_diagram() {
    let folder = Folder::new("diagram");
    folder.write("site/a.html", page("p1: a b\np2: c\na -> z"));
    let said = folder.run("site", 2);
    assert!(said.contains("site/a.html:5: error") && said.contains("    a -> z"), "{said}");
    folder.write("site/a.html", page("p1: a b\np2: c\na -> c: hello"));
    folder.run("site", 0);
    assert_eq!(folder.files("site/faultline/figures").len(), 2);
}

#[test]
fn every_fault_is_reported_with_its_line_and_nothing_is_written() {
    let folder = Folder::new("faults");
    folder.write("site/a.html", page("raft A B C\n\nexpect B is leader"));
    folder.run("site", 1);
    let element = "<fault-line><script type=text/faultline>\n  raft 3\n  crash Z\n</script>";
    folder.write("site/b.html", element);
    folder.write("site/c.html", "<section data-markdown='my%20talk.md'></section>");
    folder.write("site/my talk.md", "# Talk\n```faultline [1]\nraft 3\ncrash Y\n```");
    let before = folder.files("site");
    let said = folder.run("site", 2);
    for part in ["site/a.html:5: a check fails", "b.html:3: error", "talk.md:4: ", "    crash Z"] {
        assert!(said.contains(part), "{part}: {said}");
    }
    assert!(said.contains("in your Markdown: faultline figures --check"), "{said}");
    assert_eq!(folder.files("site"), before);
}

#[test]
fn markdown_is_checked_in_lists_notes_and_elements_but_not_in_examples() {
    let folder = Folder::new("markdown");
    let text = "- ~~~{.faultline}\n  raft 3\n  crash X\n  ~~~\n\n\
        !!! note\n\n    ```faultline\n    raft 3\n    crash Y\n    ```\n\n\
        <fault-line><script type=text/faultline>\nraft 3\n\n    \ncrash Z\n</script></fault-line>\n\
        \n````md\n```faultline\nwrong\n```\n<pre class=faultline>wrong</pre>\n````\n";
    folder.write("notes/a.md", format!("\u{feff}{}", text.replace('\n', "\r\n")));
    let said = folder.run("--check notes site/index.html", 2);
    let lines = said.lines().filter_map(|it| it.strip_prefix("notes/a.md:")?.split(':').next());
    assert_eq!(Vec::from_iter(lines), ["3", "10", "17"], "{said}");
    assert!(folder.run("notes", 2).contains("the source of a site"));
}

#[test]
fn a_block_that_has_lost_its_name_is_pointed_out() {
    let folder = Folder::new("unnamed");
    folder.write("site/index.html", page(SCRIPT).replace("faultline", "fallback"));
    let said = folder.run("site", 2);
    assert!(said.contains("index.html:2: warning") && said.contains("render hook"), "{said}");
}

#[test]
fn a_page_in_any_encoding_gains_only_the_tag_and_a_second_run_changes_nothing() {
    let folder = Folder::new("encodings");
    let encode = |name: &str, text: &str| -> Vec<u8> {
        let marked = || [0xfeff].into_iter().chain(text.encode_utf16());
        match name {
            "latin" => text.chars().map(|letter| letter as u8).collect(),
            "little" => marked().flat_map(u16::to_le_bytes).collect(),
            "big" => marked().flat_map(u16::to_be_bytes).collect(),
            _ => format!("\u{feff}{}", text.replace('\n', "\r\n")).into(),
        }
    };
    let names = ["latin", "little", "big", "windows"];
    for name in names {
        folder.write(&format!("site/a/{name}.html"), encode(name, &page(SCRIPT)));
    }
    folder.write("site/proof.html", "site-verification: 1");
    folder.run("site/", 0);
    fs::remove_dir_all(folder.0.join("page")).expect("it is there");
    assert!(folder.run("site", 2).contains("--site URL"));
    folder.run("./site --site https://example.org/lab", 0);
    let files = folder.files("site");
    let tag = &format!(
        "</title><script defer charset=\"utf-8\" \
        src=\"https://example.org/lab/fault-line.classic.js\" \
        data-faultline-figures=\"../faultline/figures/{VERSION}/\"></script>"
    );
    for name in names {
        let tagged = encode(name, &page(SCRIPT).replace("</title>", tag));
        assert_eq!(files[&format!("site/a/{name}.html")], tagged, "{name}");
    }
    assert_eq!(files["site/proof.html"], b"site-verification: 1");
    assert_eq!(folder.files("site/faultline").len(), 2, "the list, and one script's pictures");
    folder.run("site --site https://example.org/lab/", 0);
    assert_eq!(folder.files("site"), files);
}

#[test]
fn the_tag_finds_its_place_in_any_head_and_a_page_stays_read_only() {
    let folder = Folder::new("heads");
    let heads = [
        "|",
        "<?xml version='1.0'?><!-- <head> --><!DOCTYPE html>|<p>",
        "<HTML><HEAD><script>'</head>'</script>|</HEAD><BODY>",
        "<head><noscript><style></style></noscript>|</head>",
        "<title></title>|<base href=/other/><link>",
        "<title></title>|<script defer src=//example.org/fault-line.classic.js></script>",
    ];
    let text =
        |head: &str, tag: &str| format!("{}<pre class=faultline>raft 3", head.replace('|', tag));
    for (index, head) in heads.iter().enumerate() {
        folder.write(&format!("site/{index}.html"), text(head, ""));
    }
    let first = folder.0.join("site/0.html");
    let permissions = || fs::metadata(&first).expect("it is there").permissions();
    let mut wanted = permissions();
    // Windows refuses to replace such a file.
    wanted.set_readonly(cfg!(unix));
    fs::set_permissions(&first, wanted.clone()).expect("it is ours");
    folder.run("site", 0);
    folder.run("site --site /lab", 0);
    let tag = &format!(
        "<script defer charset=\"utf-8\" src=\"/lab/fault-line.classic.js\" \
        data-faultline-figures=\"faultline/figures/{VERSION}/\"></script>"
    );
    let files = folder.files("site");
    for (index, head) in heads.iter().enumerate() {
        assert_eq!(String::from_utf8_lossy(&files[&format!("site/{index}.html")]), text(head, tag));
    }
    assert_eq!(permissions(), wanted);
}

#[test]
fn templates_and_a_hosted_manual_are_left_alone_and_missing_slides_are_pointed_out() {
    let folder = Folder::new("others");
    folder.write("hugo.toml", "");
    folder.write("layouts/index.html", "<html>{{ .Content }}");
    folder.write("site/lab/fault-line.classic.js", "");
    folder.write("site/lab/manual/scripts.html", page("raft 3"));
    folder.write("site/talk.html", "<section data-markdown=talk.md></section>");
    let others = || ["layouts", "site/lab"].map(|name| folder.files(name));
    let before = others();
    assert!(folder.run(".", 2).contains("hugo.toml: this looks like the source of a site"));
    assert!(folder.run("site --site /lab/", 0).contains("talk.html:1: warning: talk.md is not in"));
    assert_eq!(others(), before);
}

#[test]
fn only_its_own_files_are_replaced_or_removed() {
    let folder = Folder::new("own");
    folder.write("site/faultline/notes.txt", "mine");
    folder.run("site", 0);
    let earlier = folder.files("site/faultline/figures");
    folder.write("site/index.html", page("raft 3"));
    folder.run("site", 0);
    let files = folder.files("site/faultline");
    assert!(earlier.keys().all(|name| !files.contains_key(name)));
    let names = files.keys().filter_map(|name| name.strip_prefix("site/faultline/"));
    let names = Vec::from_iter(names.filter(|name| !name.starts_with("figures/")));
    assert_eq!(names, ["a.wasm.xz", "b.json.gz", "index.html", "notes.txt", "written-files.txt"]);

    folder.write("site/faultline/index.html", "mine too");
    let before = folder.files("site");
    assert!(folder.run("site", 2).contains("faultline/index.html: this file is in the way"));
    assert_eq!(folder.files("site"), before);
    folder.run("site --into lab", 0);
    folder.run("site --site /lab/", 0);
    assert_eq!(folder.files("site")["site/faultline/index.html"], b"mine too");
}

#[cfg(unix)]
#[test]
fn a_run_that_is_killed_inside_a_file_loses_nothing_and_the_next_one_completes_it() {
    for large in ["page/b.wasm", "site/long.html"] {
        let [whole, killed] = ["whole", "killed"].map(Folder::new);
        let long = page(SCRIPT) + &" ".repeat(300_000);
        whole.write(large, &long);
        killed.write(large, &long);
        whole.run("site", 0);
        let (before, after) = (killed.files("site"), whole.files("site"));
        // The system kills a process that writes a larger file than this.
        let mut shell = Command::new("sh");
        shell.args(["-c", "ulimit -c 0; ulimit -f 200; exec \"$0\" figures site"]);
        shell.arg(env!("CARGO_BIN_EXE_faultline")).env("FAULTLINE_SITE", "page");
        assert!(!shell.current_dir(&killed.0).output().expect("it starts").status.success());
        for (name, bytes) in killed.files("site") {
            let is_whole = [&before, &after].iter().any(|files| files.get(&name) == Some(&bytes));
            assert!(is_whole || name.ends_with("unfinished"), "{name}");
        }
        killed.run("site", 0);
        assert!(killed.files("site") == after);
    }
}

#[cfg(unix)]
#[test]
fn nothing_is_written_through_a_symbolic_link() {
    let folder = Folder::new("links");
    folder.write("outside/a.html", page(SCRIPT));
    let before = folder.files("outside");
    for (target, name) in [("", "faultline"), ("", "more"), ("a.html", "a.html")] {
        let link = folder.0.join("site").join(name);
        std::os::unix::fs::symlink(format!("../outside/{target}"), link).expect("it is writable");
    }
    assert!(folder.run("site", 2).contains("site/faultline: this symbolic link is in the way"));
    assert!(folder.run("site --into lab", 0).contains("site/a.html: warning"));
    assert_eq!(folder.files("outside"), before);
}

/// The numbers of the lines in a file about which the command says this.
fn lines_with(said: &str, file: &str, kind: &str) -> Vec<usize> {
    let places = said.lines().filter_map(|it| it.strip_prefix(file)?[1..].split_once(": "));
    places.filter(|(_, text)| text.starts_with(kind)).flat_map(|(line, _)| line.parse()).collect()
}

/// Checks a file in which each `@` becomes a script that fails, and each `!` at the end of a line
/// asks for a warning there.
fn assert_checks_or_reports(name: &str, parts: &[&str]) {
    let expand = |line: &str| match line.strip_suffix('@') {
        Some(indentation) => format!("{indentation}raft A B C\n{indentation}expect B is leader\n"),
        None => format!("{line}\n"),
    };
    let text = String::from_iter(parts.join("\n\n").lines().map(expand));
    let ending_in = |end| {
        Vec::from_iter((1..).zip(text.lines()).filter(|it| it.1.ends_with(end)).map(|it| it.0))
    };
    let folder = Folder::new(name);
    folder.write(name, text.replace("!\n", "\n"));
    let said = folder.run(&format!("--check {name}"), 1);
    assert_eq!(lines_with(&said, name, "a check fails"), ending_in("is leader"), "{said}");
    assert_eq!(lines_with(&said, name, "warning"), ending_in("!"), "{said}");
}

#[test]
fn whatever_looks_like_a_block_in_markdown_is_checked_or_reported() {
    let parts = [
        "!!! note\n    ```faultline\n    @\n    ```",
        "<div markdown=1>\n```faultline\n\n@\n```\n</div>",
        "<Tabs>\n\t<TabItem>\n\t\t~~~ Faultline\n\t\t@\n\t\t~~~\n\t</TabItem>\n</Tabs>",
        "> 1. ```faultline\n>    @\n>    > A caption.\n>    ```",
        "```{#lst-a .faultline}\n@\n```",
        "```{code-block} faultline\n:caption: An election\n\n@\n```",
        "````{note}\n```faultline\n@\n```\n````",
        "{% highlight faultline %}!\nraft 3\n{% endhighlight %}",
        "{{< highlight faultline >}}!\nraft 3\n{{< /highlight >}}",
        "```{eval-rst}\n.. code-block:: faultline!\n```",
        "```fautline!\nraft A B C\nB times out\n```",
        "```sh\nmake\n\n```faultline!\nraft 3\n```",
        "<!--\n```faultline\nunfinished\n```\n-->",
        "````markdown\n```faultline\nraft A B C\nB times out\n```\n````",
        "```sh title=faultline\nfaultline run raft\n```",
        "::: tip About Faultline\nWrite `<pre class=faultline>` or ```faultline```.\n:::",
    ];
    assert_checks_or_reports("forms.md", &parts);
}

#[test]
fn whatever_looks_like_a_block_in_html_is_checked_or_reported() {
    let parts = [
        "<svg><title/><style/></svg><pre class=Faultline>\n@\n</pre>",
        "<pre><code data-lang=faultline>faultline\n@\n</code></pre>",
        "<template><pre class=faultline>\n@\n</pre></template>",
        "<template><pre class=faultline>{{ script }}</pre></template>!",
        "<div class=faultline>!\nraft A B C\nB times out</div>",
        "<pre class='src src-faultline'>raft 3</pre>!",
        "<div contenteditable><pre class=faultline>raft 3</pre></div>!",
        "<div class=language-faultline><pre>raft 3</pre><pre>raft 5</pre></div>!",
        "<script type=text/faultline>raft 3</script>!",
        "<fault-line>raft A B C</fault-line>!",
        "<fault-line story=raft/missing></fault-line>!",
        "<fault-line src=missing.txt></fault-line>!",
        "<fault-line link='#script=raft+A+B+C;expect+B+is+leader'></fault-line>B is leader",
        "<fault-line story=paxos></fault-line><fault-line link=#c=quorum></fault-line>",
        "<p>```faultline!\nraft 3\n```</p>",
        "<p><code>faultline!\nraft 3</code> and <code>faultline run raft</code></p>",
    ];
    assert_checks_or_reports("forms.html", &parts);
}

#[test]
fn the_file_of_an_element_is_checked_and_other_kinds_of_files_are_reported() {
    let folder = Folder::new("files");
    folder.write("site/week/a.html", "<base href=../><fault-line src=a.txt></fault-line>");
    folder.write("site/a.txt", "raft A B C\nexpect B is leader");
    for arguments in ["site", "--check site"] {
        assert!(folder.run(arguments, 1).contains("a.txt:2: a check fails"));
    }
    folder.write("site/a.txt", "raft A B C");
    folder.write("site/b.rst", ".. code-block:: faultline\n\n   raft 3");
    folder.write("site/c.php", page(SCRIPT));
    assert!(folder.run("--check site", 0).contains("2 figures in 2 files, but skipped 2 others"));
}

#[test]
fn text_that_a_browser_would_take_for_a_tag_is_an_error() {
    let folder = Folder::new("tags");
    for caption in
        ["i<j.\ncrash B\n> Down.", "a<b", "n<p\n> Then.", "List<T>", "</x>", "<?>", "<?x>", "</ b"]
    {
        folder.write("site/index.html", page(&format!("raft A B C\n> If {caption}")));
        let said = folder.run("site", 2);
        assert!(said.contains("index.html:4: error") && said.contains("as &lt;"), "{said}");
    }
    folder
        .write("site/index.html", page("raft A B C\n> If i < j, 1<2, a&lt;b or <b>c</b><!-- -->."));
    folder.run("site", 0);
}

#[test]
fn what_would_keep_figures_from_readers_is_pointed_out() {
    let folder = Folder::new("obstacles");
    folder.write("site/index.html.gz", "");
    let said = folder.run("site", 0);
    assert!(
        said.contains("older site/index.html.gz") && said.contains("charset=\"utf-8\""),
        "{said}"
    );
    fs::remove_file(folder.0.join("site/index.html.gz")).expect("it is there");
    let hosted = "site --site https://lab.example.org";
    for (arguments, policy, wanted) in [
        ("site", "default-src 'self'", Some("img-src 'self' data:")),
        ("site", "default-src 'self'; img-src 'self' data:", None),
        ("site", "frame-src 'none'", Some("frame-src 'self'")),
        (hosted, "script-src 'self'", Some("script-src 'self' https://lab.example.org/")),
        (hosted, "script-src 'self' *.example.org; frame-src *", None),
    ] {
        let meta = format!("<meta http-equiv=Content-Security-Policy content=\"{policy}\">");
        folder.write("site/index.html", meta + &page("raft 3"));
        let said = folder.run(arguments, 0);
        let warnings = said.lines().filter(|line| line.contains("warning"));
        assert!(warnings.filter_map(|it| it.rsplit("; write ").next()).eq(wanted), "{said}");
    }
}

#[test]
fn pictures_are_named_after_the_release_and_go_with_the_last_block() {
    let folder = Folder::new("last");
    folder.run("site", 0);
    assert_eq!(folder.files(&format!("site/faultline/figures/{VERSION}")).len(), 1);
    folder.write("site/index.html", "<!doctype html>");
    assert!(folder.run("site", 2).contains("Removed the pictures"));
    assert!(!folder.0.join("site/faultline/figures").exists());
    folder.write("site/index.html", page(SCRIPT));
    folder.run("site", 0);
}
