//! A course as a package of SCORM 1.2: a manifest, a launcher, and the page as one file. The
//! launcher is an ordinary host page, which passes the course's progress on to the platform.

use super::Course;
use faultline_scenario::export_text::xml_text;
use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter, crc32};
use std::io::Write;

const MANIFEST: &str = include_str!("scorm/imsmanifest.xml");
const LAUNCHER: &str = include_str!("scorm/index.html");
const SCRIPT: &str = include_str!("scorm/launcher.js");

/// The page is base64 of what is compressed already, so more effort gains nothing.
const COMPRESSION_LEVEL: u8 = 1;
/// Every file is of 2 January 1980, so that a course always gives the same package.
const FILE_TIME_UNIX: i64 = 315_619_200;

/// The zip file that a learning platform imports. `page_html` is the page as one HTML file.
#[must_use]
pub fn scorm_package(course: &Course, page_html: &[u8]) -> Vec<u8> {
    let (manifest, launcher) = (filled(MANIFEST, course), filled(LAUNCHER, course));
    let files = [
        ("imsmanifest.xml", manifest.as_bytes()),
        ("index.html", launcher.as_bytes()),
        ("launcher.js", SCRIPT.as_bytes()),
        ("faultline.html", page_html),
    ];
    zip(&files).expect("the names are valid, and memory takes all that is written")
}

/// The title is filled in last: it may look like a placeholder.
fn filled(template: &str, course: &Course) -> String {
    let text = template.replace("{id}", course.id()).replace("{link}", &course.link(None));
    text.replace("{title}", &xml_text(course.title()))
}

fn zip(files: &[(&str, &[u8])]) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        let file = archive.new_file(*name).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, _) = file.last_modified(UtcDateTime::from_unix(FILE_TIME_UNIX)).start()?;
        entry.write_all(&compress_to_vec(bytes, COMPRESSION_LEVEL))?;
        entry.finish(DataDescriptorOutput::new(crc32(bytes), bytes.len() as u64))?;
    }
    archive.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::course::Item;

    #[test]
    fn any_title_stays_text_in_the_manifest_and_the_launcher() {
        let items = vec![Item::concept("quorum").expect("it is an id")];
        let course = Course::new("</title>{link} & \"B\"\u{0}", "", items).expect("it is sound");
        for template in [MANIFEST, LAUNCHER] {
            let text = filled(template, &course);
            assert!(text.contains("<title>&lt;/title&gt;{link} &amp; &quot;B&quot;</title>"));
            assert!(text.contains(course.id()) && !text.contains("{id}"), "{text}");
        }
    }
}
