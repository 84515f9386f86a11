//! The PO files of a translation.

use super::{READ_BYTES_MAX, check_mutations, mutate_texts};
use faultline_languages::{Pack, charset, compile, message_format, po};
use faultline_scenario::words::Language;

const TEXTS: [&str; 5] = [
    "msgid \"\" msgstr \"Language: sr_RS.UTF-8@latin\\ncharset=CP852\"\n\
     #~| msgid \"b\"\n#~ msgid \"a\" msgstr \"\\363\\xbf\" \"é\\\n\"\n",
    "domain \"d\" msgid \"\" msgstr \"charset=BIG5\"\n\
     msgid \"a\" msgid_plural \"b\" msgstr[0] \"³\\\" msgstr[1] \"¥\\\"\n",
    "msgid \"\"\nmsgstr \"Language: es\\n\"\n\n# why?\n#, fuzzy\n#| msgid \"Vote\"\n\
     msgctxt \"vote\"\nmsgid \"A vote\"\nmsgstr \"Voto\"\n",
    "msgctxt \"has\"\nmsgid \"{node} has {n, plural, one {a vote} other {{n} votes}}\"\n\
     msgstr \"{node} 有 {n, plural, =0 {'{'} other {# {node, select, n1 {票} other {}}}}\"\n",
    "msgctxt \"raft/x.title\"\nmsgid \"\"\n\"One\\n\"\n\"two\"\nmsgstr \"\\\"Uno\\\" y *dos*\"\n",
];

#[test]
fn hostile_translations_are_refused_or_compiled() {
    let read = |text: &str| {
        // Where Latin-1 can encode the text, it gives bytes that are not UTF-8.
        let latin_1: Result<Vec<u8>, _> = text.chars().map(u8::try_from).collect();
        let bytes = latin_1.as_deref().unwrap_or(text.as_bytes());
        let Ok(file) = charset::read_po(bytes) else { return false };
        let again = po::read(&po::write("es", &file.entries)).expect("it was just written");
        assert_eq!(again.entries.len(), file.entries.len());
        let Ok(compiled) = compile::pack("es", &file.entries, &[]) else { return false };
        let pack = Pack::read(&compiled).expect("it was just compiled");
        for entry in file.entries.iter().filter(|it| it.is_message() && it.is_translated()) {
            let english = message_format::read(&entry.english).expect("it was compiled");
            assert!(pack.message(&entry.context, &english.pattern).is_some());
        }
        true
    };
    let texts = TEXTS.map(str::to_owned);
    check_mutations("translations", 72, READ_BYTES_MAX, mutate_texts(&texts), read);
}
