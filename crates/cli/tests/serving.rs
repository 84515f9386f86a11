//! `serve` and `open`, with a small site in place of the page. `tests/packages/` has the real one.

use faultline_scenario::{Scenario, link};
use serde_json::{Value, json};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;

const SLOT: &str = "<script id=\"faultline-opens\" type=\"application/json\">";

/// A folder for one test, with a site in it and a file beside that.
fn folder(test: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("serving").join(test);
    fs::create_dir_all(folder.join("site")).expect("the folder is writable");
    let single = format!("<title>Faultline</title>{SLOT}{{}}</script>");
    for (name, text) in
        [("site/index.html", "index"), ("site/faultline.html", &single), ("private.txt", "private")]
    {
        fs::write(folder.join(name), text).expect("the folder is writable");
    }
    folder
}

fn faultline(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(arguments).current_dir(folder).env("FAULTLINE_SITE", "site");
    command.env("BROWSER", "no-such-browser").stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// A program that serves until the test ends.
struct Serving {
    child: Child,
    host: String,
    /// What follows the host in the address that it printed.
    rest: String,
}

impl Serving {
    fn start(command: &mut Command) -> Self {
        Self::start_at(command, "0")
    }

    fn start_at(command: &mut Command, port: &str) -> Self {
        let child = command.args(["--port", port]).spawn().expect("the program starts");
        let mut serving = Self { child, host: String::new(), rest: String::new() };
        let stdout = serving.child.stdout.take().expect("it is piped");
        let url = BufReader::new(stdout).lines().next().expect("it prints").expect("it is text");
        let (host, rest) = url["http://".len()..].split_once('/').expect("it is an address");
        (serving.host, serving.rest) = (host.to_owned(), format!("/{rest}"));
        serving
    }

    fn port(&self) -> &str {
        self.host.rsplit(':').next().expect("it has one")
    }

    fn get(&self, target: &str) -> String {
        let mut stream = TcpStream::connect(&self.host).expect("it listens");
        stream.write_all(format!("GET {target} HTTP/1.1\r\n\r\n").as_bytes()).expect("it reads");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers");
        answer
    }

    fn says(&mut self, words: &str) -> bool {
        let stderr = BufReader::new(self.child.stderr.take().expect("it is piped"));
        stderr.lines().map_while(Result::ok).any(|line| line.contains(words))
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The JSON in the script element that begins so.
fn json_after(start: &str, html: &str) -> Value {
    let (_, rest) = html.split_once(start).expect("the element is there");
    serde_json::from_str(rest.split_once("</script>").expect("it ends").0).expect("it is JSON")
}

fn scenario_in(html: &str) -> Scenario {
    link::decode(json_after(SLOT, html)["fragment"].as_str().expect("it is text")).expect("a link")
}

/// Writes a scenario whose story has this many steps, with texts that do not compress.
fn write_story(folder: &Path, steps: u64) -> Scenario {
    let word = |number: u64| format!("{:x} ", number.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 8);
    let text = |step: u64| (0..60).map(|place| word(step * 100 + place)).collect::<String>();
    let steps: Vec<Value> = (0..steps).map(|at| json!({ "at_us": at, "text": text(at) })).collect();
    let mut file = json!(Scenario::plain("echo", 1).expect("the protocol exists"));
    (file["title"], file["steps"]) = (json!("</script><b>"), json!(steps));
    fs::write(folder.join("story.json"), file.to_string()).expect("the folder is writable");
    Scenario::from_json(&file.to_string()).expect("it is a scenario")
}

#[test]
fn serve_has_the_site_on_loopback_and_no_file_beside_it() {
    let serving = Serving::start(&mut faultline(&folder("serve"), &["serve"]));
    assert!(serving.host.starts_with("127.0.0.1:") && serving.rest == "/", "{}", serving.host);
    assert!(serving.get("/?embed=1").ends_with("\r\n\r\nindex"));
    for target in ["/private.txt", "/../private.txt"] {
        assert!(serving.get(target).starts_with("HTTP/1.1 404"), "{target}");
    }
}

#[test]
fn open_prints_the_address_and_goes_on_without_a_browser() {
    let folder = folder("open");
    let arguments = ["open", "raft/figure-8-lost", "--options", "?theme=dark"];
    let mut serving = Serving::start(&mut faultline(&folder, &arguments));
    assert_eq!(serving.rest, "/?theme=dark#p=raft&scene=figure-8-lost");
    assert!(serving.says("No browser could be started"));
    assert!(serving.get("/").ends_with("index"));
    for page in ["/#c=cap", "/#c=cap&run", "/#tour=raft", "/#tour=raft-hard-cases&chapter=2"] {
        let link = format!("https://example.org{page}");
        assert_eq!(Serving::start(&mut faultline(&folder, &["open", &link])).rest, page);
    }
}

#[test]
fn a_scenario_that_is_too_long_for_an_address_has_a_page_of_its_own() {
    let folder = folder("long");
    let scenario = write_story(&folder, 10);
    let serving = Serving::start(&mut faultline(&folder, &["open", "story.json"]));
    assert!(serving.rest.len() < 30, "{}", serving.rest);
    assert_eq!(scenario_in(&serving.get(&serving.rest)), scenario);
}

/// The real `index.html`, as far as it tells a running Faultline from another program.
fn page_of(release: &str) -> String {
    include_str!("../../../index.html").replace("\"development\"", &format!("\"{release}\""))
}

#[test]
fn open_uses_the_faultline_that_has_its_port_and_serve_names_it() {
    let folder = folder("running");
    let index = page_of(env!("CARGO_PKG_VERSION"));
    fs::write(folder.join("site/index.html"), index).expect("the folder is writable");
    let first = Serving::start(&mut faultline(&folder, &["serve"]));
    let home = format!("http://{}/", first.host);
    let open =
        |name: &str| Serving::start_at(&mut faultline(&folder, &["open", name]), first.port());
    let mut second = open("raft/figure-8-lost");
    assert_eq!((&second.host, &*second.rest), (&first.host, "/#p=raft&scene=figure-8-lost"));
    assert!(second.child.wait().expect("it ends by itself").success());

    let scenario = write_story(&folder, 10);
    let long = open("story.json");
    let page = long.get(&long.rest);
    let (_, target) = page.split_once(&format!("location.replace(\"{home}")).expect(&page);
    assert_eq!(link::decode(target.split('"').next().expect("it ends")).ok(), Some(scenario));

    fs::write(folder.join("trace.log"), "a {\"a\":1}\nstarts\n").expect("the folder is writable");
    let mut trace = open("trace.log");
    assert_eq!(json_after(SLOT, &trace.get(&trace.rest))["options"], "storage=0");
    assert!(trace.says(&home));

    let again = faultline(&folder, &["serve", "--port", first.port()]).output().expect("it starts");
    assert_eq!(again.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&again.stderr).contains(&format!("running at {home}")));
}

/// The port of a server that answers one request with this page.
fn answering(page: &str) -> String {
    let answer = format!("HTTP/1.1 200 OK\r\n\r\n{page}");
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = listener.local_addr().expect("it is open").port();
    thread::spawn(move || {
        let (mut stream, _) = listener.accept().expect("the program asks");
        BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
        stream.write_all(answer.as_bytes()).expect("the program waits");
    });
    port.to_string()
}

#[test]
fn open_uses_a_later_release_but_neither_an_earlier_one_nor_another_program() {
    let folder = folder("others");
    for (page, code, words) in [
        (page_of("100.0.0"), 0, "running already"),
        (page_of("0.7.10"), 2, "an earlier release"),
        (page_of("100.0.0").replace("Faultline", "A shop"), 2, "is taken"),
        ("<title>Faultline: my notes</title>".to_owned(), 2, "is taken"),
    ] {
        let arguments = ["open", "echo", "--no-browser", "--port", &answering(&page)];
        let said = faultline(&folder, &arguments).output().expect("the program starts");
        let stderr = String::from_utf8_lossy(&said.stderr);
        assert!(said.status.code() == Some(code) && stderr.contains(words), "{words}: {stderr}");
        assert_eq!(said.stdout.is_empty(), code != 0);
    }
}

#[test]
fn a_file_opens_its_scenario_even_if_no_link_could() {
    let folder = folder("file");
    let written = |steps| {
        let scenario = write_story(&folder, steps);
        let ended = faultline(&folder, &["open", "story.json", "-o", "story.html"]).status();
        assert!(ended.expect("the program starts").success());
        let html = fs::read_to_string(folder.join("story.html")).expect("it is written");
        assert!(!html.contains("<b>"), "a title stays text");
        (scenario, html)
    };
    let (scenario, html) = written(1);
    assert_eq!(scenario_in(&html), scenario);
    let (scenario, html) = written(200);
    let sent = json_after("<script type=\"application/json\">", &html);
    assert_eq!(sent["scenario"], scenario.to_json());
    assert!(sent["page"].as_str().is_some_and(|page| page.contains(SLOT)));
}

#[test]
fn what_cannot_be_served_is_refused_with_its_cause() {
    let folder = folder("refused");
    let refused = |site: &str, arguments: &[&str], cause: &str| {
        let said = faultline(&folder, arguments).env("FAULTLINE_SITE", site).output();
        let said = said.expect("the program starts");
        let stderr = String::from_utf8_lossy(&said.stderr);
        assert!(said.status.code() == Some(2) && stderr.contains(cause), "{arguments:?}: {stderr}");
    };
    refused("site", &["serve", "--port", "70000"], "not a number from 0 to 65535");
    refused("site", &["serve", "--host", "my laptop"], "not an IP address");
    refused("site", &["open"], "needs a scenario");
    refused("site", &["open", "missing.toml"], "missing.toml: cannot be read");
    refused("site", &["open", "echo", "--options", "a=\"b"], "is not like embed=1");
    refused("site", &["open", "echo", "-o", "no/such.html"], "cannot be written");
    refused("elsewhere", &["serve"], "FAULTLINE_SITE names elsewhere");
    if !cfg!(feature = "page") {
        refused("", &["serve"], "--features page");
        refused("", &["open", "echo", "-o", "echo.html"], "--features page");
    }
}
