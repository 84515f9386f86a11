//! `faultline translate` never loses a translator's work, and `--lang` shows it.

mod common;

use common::faultline;
use std::fs;
use std::path::{Path, PathBuf};

const STORY: &str = "echo/there-and-back";

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("translations").join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("an earlier run made it");
    }
    fs::create_dir_all(&folder).expect("the folder is writable");
    folder
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).expect("it was written")
}

/// Writes a translation into the entry with this context.
fn translate(file: &Path, context: &str, text: &str) {
    let po = read(file);
    let (before, entry) = po.split_at(po.find(&format!("msgctxt \"{context}\"")).expect(context));
    let entry = entry.replacen("msgstr \"\"", &format!("msgstr \"{text}\""), 1);
    fs::write(file, [before, &entry].concat()).expect("it is writable");
}

#[test]
fn update_keeps_translations_and_status_lists_what_is_left() {
    let folder = empty_folder("french");
    let (name, file) = (folder.to_str().expect("it is text"), folder.join("lab.po"));
    assert_eq!(faultline(&["translate", "update", name, "--to", "fr", "--part", "lab"]).code, 0);
    translate(&file, "export-answers", "Réponses");
    translate(&file, "export-hint", "Indice :");
    let edited = read(&file)
        .replace("msgid \"Hint:\"", "msgid \"Clue:\"")
        .replace("\"MIME", "\"Last-Translator: A\\n\"\n\"MIME");
    let retired = "\n#~ msgctxt \"gone\"\n#~ msgid \"Gone\"\n#~ msgstr \"Parti\"\n";
    fs::write(&file, edited + retired).expect("it is writable");

    let said = faultline(&["translate", "status", name, "--part", "lab"]);
    assert_eq!(said.code, 1);
    assert!(said.stdout.contains("lab.po: export-hint: out of date\n"), "{}", said.stdout);
    assert!(
        said.stdout.contains("export-step: missing") && !said.stdout.contains("export-answers")
    );
    assert_eq!(faultline(&["translate", "update", name, "--part", "echo"]).code, 0);
    let renewed = read(&file);
    for kept in ["Last-Translator: A", "#| msgid \"Clue:\"", "Indice :", "\"export-step\""] {
        assert!(renewed.contains(kept), "{kept}");
    }
    assert!(read(&folder.join("unused.po")).contains("Parti"));
    let story = ["story", "raft/first-leader", "--handout", "-", "--answers", "--lang", name];
    assert!(faultline(&story).stdout.contains("<h2>Réponses</h2>"));

    for (backup, cause) in [("Solutions", "two translations"), ("Réponses", "move it away")] {
        fs::write(folder.join("old.po"), renewed.replace("Réponses", backup))
            .expect("it is writable");
        let said = faultline(&["translate", "update", name]);
        assert!(said.code == 2 && said.stderr.contains(cause), "{}", said.stderr);
        assert_eq!(read(&file), renewed);
    }
}

#[test]
fn an_own_story_is_translated_and_another_one_is_refused() {
    let file = empty_folder("story").join("story.po");
    let name = file.to_str().expect("it is text");
    assert_eq!(faultline(&["translate", "update", name, "--to", "fr"]).code, 2);
    assert_eq!(faultline(&["translate", "update", name, "--story", STORY, "--to", "fr"]).code, 0);
    translate(&file, "story.title", "Aller et retour");
    let said = faultline(&["translate", "apply", name, "--story", STORY]);
    assert!(said.stderr.starts_with("1 of "), "{}", said.stderr);
    let copy = common::faultline_with(&["story", "-"], said.stdout.as_bytes());
    assert!(copy.stdout.starts_with("Aller et retour\n"), "{}", copy.stderr);
    assert_eq!(faultline(&["translate", "apply", name, "--story", "raft/first-leader"]).code, 2);
}

#[test]
fn a_file_in_another_charset_is_applied_and_keeps_its_words_through_an_update() {
    let file = empty_folder("latin2").join("story.po");
    let name = file.to_str().expect("it is text");
    for language in ["pl", "pl_PL.ISO-8859-2", "Polish", ""] {
        let start = format!("msgid \"\"\nmsgstr \"Language: {language}\\n");
        let rest =
            b"Last-Translator: Pawe\xb3\\nContent-Type: text/plain; charset=ISO-8859-2\\n\"\n\
            msgid \"There and back\"\nmsgstr \"Wycieczka\"\n\
            msgctxt \"story.title\"\nmsgid \"There and back\"\nmsgstr \"Podr\xf3\xbf\"\n";
        fs::write(&file, [start.as_bytes(), rest].concat()).expect("it is writable");
        let apply = || faultline(&["translate", "apply", name, "--story", STORY]);
        let said = apply();
        assert!(said.stdout.contains("\"title\": \"Podróż\""), "{}", said.stderr);
        let update = faultline(&["translate", "update", name, "--story", STORY, "--to", "pl"]);
        assert_eq!((update.code, apply().stdout), (0, said.stdout));
        for kept in ["Paweł", "Wycieczka", "charset=UTF-8"] {
            assert!(read(&file).contains(kept), "{kept}");
        }
    }
}

#[test]
fn a_translation_is_installed_under_the_tag_that_it_was_last_given() {
    let folder = empty_folder("serbian");
    let page = folder.join("page.html");
    fs::write(&page, r#"<meta name="languages" content="en,English"></head>"#)
        .expect("it is writable");
    let [name, site] = [&folder, &page].map(|path| path.to_str().expect("it is text"));
    let update =
        |tag: &str| faultline(&["translate", "update", name, "--to", tag, "--part", "echo"]);
    assert_eq!(["xx", "sr", "sr@latin", "fr"].map(|tag| update(tag).code), [2, 0, 0, 2]);
    assert_eq!(faultline(&["translate", "install", name, site]).code, 0);
    assert!(read(&page).contains("en,English|sr-Latn,"));
}

#[test]
fn a_language_is_named_by_its_tag() {
    let title = |tag: &str| faultline(&["story", "raft/first-leader", "--lang", tag]);
    assert!(title("es_MX").stdout.starts_with("El primer líder\n"));
    assert_eq!(title("en-GB").stdout, faultline(&["story", "raft/first-leader"]).stdout);
    assert_eq!(title("en_US.UTF-8").stdout, title("en").stdout);
    assert!(title("xx").code == 2 && title("xx").stderr.contains("en, es, zh or a folder"));
}
