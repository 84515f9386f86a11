//! The text of a diagram, in our own notation or that of Mermaid or PlantUML.

#![no_main]

use faultline_scenario::ScenarioFile;
use faultline_scenario::diagram::Diagram;
use faultline_lab::drawing::{Theme, diagram_svg};

libfuzzer_sys::fuzz_target!(|text: &str| {
    let _ = ScenarioFile::is_meant(text.as_bytes());
    let Ok(diagram) = Diagram::read(text) else { return };
    let again = Diagram::read(&diagram.text()).expect("what we write we read");
    assert_eq!(again.processes, diagram.processes);
    assert_eq!(again.messages.len(), diagram.messages.len());
    drop((diagram_svg(&diagram, None, Theme::Light), diagram.findings(), diagram.remarks()));
});
