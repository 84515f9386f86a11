//! Puts the sections of the module together.
//!
//! Each import becomes a function of the module, at the same index, so no call is renumbered.

use crate::abi::{ARGUMENTS, MEMORY_BYTES_MAX, PAGE_BYTES, RESCUE_PAGES};
use crate::glue::{self, STACK_TOP};
use crate::{Result, metering};
use std::collections::BTreeMap;
use wasm_encoder::{
    CodeSection, ConstExpr, ExportKind, ExportSection, FunctionSection, GlobalSection, GlobalType,
    MemorySection, MemoryType, Module, RawSection, SectionId, ValType,
};
use wasmparser::{ExternalKind, FuncType, FunctionBody, Parser, Payload, TypeRef};

/// What is read of QuickJS's module.
#[derive(Default)]
pub(crate) struct Original<'a> {
    sections: Vec<(u8, &'a [u8])>,
    types: Vec<FuncType>,
    imports: Vec<&'a str>,
    /// The type of each function, with the imported ones.
    functions: Vec<u32>,
    exports: BTreeMap<&'a str, u32>,
    bodies: Vec<FunctionBody<'a>>,
    pages: u64,
}

impl<'a> Original<'a> {
    fn read(bytes: &'a [u8]) -> Result<Self> {
        let mut module = Self::default();
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            if let Some((id, range)) = payload.as_section() {
                module.sections.push((id, &bytes[range.start as usize..range.end as usize]));
            }
            module.add(payload)?;
        }
        Ok(module)
    }

    fn add(&mut self, payload: Payload<'a>) -> wasmparser::Result<()> {
        match payload {
            Payload::TypeSection(types) => {
                self.types =
                    types.into_iter_err_on_gc_types().collect::<wasmparser::Result<_>>()?;
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let import = import?;
                    if let TypeRef::Func(signature) = import.ty {
                        self.imports.push(import.name);
                        self.functions.push(signature);
                    }
                }
            }
            Payload::FunctionSection(functions) => {
                for signature in functions {
                    self.functions.push(signature?);
                }
            }
            Payload::MemorySection(memories) => {
                for memory in memories {
                    self.pages = memory?.initial;
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.exports.insert(export.name, export.index);
                    }
                }
            }
            Payload::CodeSectionEntry(body) => self.bodies.push(body),
            _ => {}
        }
        Ok(())
    }

    /// The index of an exported function.
    pub(crate) fn export(&self, name: &str) -> Result<u32> {
        Ok(*self.exports.get(name).ok_or_else(|| format!("QuickJS exports no {name}"))?)
    }

    pub(crate) fn signature(&self, function: u32) -> &FuncType {
        &self.types[self.functions[function as usize] as usize]
    }

    /// The type of a function that takes so many integers, and gives one.
    fn type_taking(&self, count: usize) -> Result<u32> {
        let integer = wasmparser::ValType::I32;
        let wanted = FuncType::new(vec![integer; count], [integer]);
        let index = self.types.iter().position(|it| *it == wanted);
        Ok(index.ok_or("QuickJS lacks a type of function")? as u32)
    }
}

/// QuickJS without imports, with fuel, and with limits to its memory and to the depth of its calls.
pub(crate) fn sealed(quickjs: &[u8]) -> Result<Vec<u8>> {
    let original = Original::read(quickjs)?;
    let grow = original.functions.len() as u32;
    let mut module = Module::new();
    for &(id, data) in &original.sections {
        let is = |section: SectionId| id == u8::from(section);
        if is(SectionId::Function) {
            let mut functions = FunctionSection::new();
            let added = [original.type_taking(1)?, original.type_taking(1 + ARGUMENTS)?];
            for signature in original.functions.iter().chain(&added) {
                functions.function(*signature);
            }
            module.section(&functions);
        } else if is(SectionId::Memory) {
            module.section(&memory(original.pages));
        } else if is(SectionId::Global) {
            module.section(&globals(original.pages));
        } else if is(SectionId::Export) {
            let mut exports = ExportSection::new();
            exports.export("memory", ExportKind::Memory, 0);
            module.section(exports.export("run", ExportKind::Func, grow + 1));
        } else if is(SectionId::Code) {
            module.section(&code(&original, grow)?);
        } else if !is(SectionId::Import) && !is(SectionId::Custom) {
            module.section(&RawSection { id, data });
        }
    }
    Ok(module.finish())
}

fn memory(pages: u64) -> MemorySection {
    let mut section = MemorySection::new();
    section.memory(MemoryType {
        minimum: pages,
        maximum: Some((MEMORY_BYTES_MAX / PAGE_BYTES + RESCUE_PAGES).into()),
        memory64: false,
        shared: false,
        page_size_log2: None,
    });
    section
}

/// In the order of [`glue::global`].
fn globals(pages: u64) -> GlobalSection {
    let variable = |val_type| GlobalType { val_type, mutable: true, shared: false };
    let mut section = GlobalSection::new();
    for start in [STACK_TOP, 0, 0, 0, pages as i32] {
        section.global(variable(ValType::I32), &ConstExpr::i32_const(start));
    }
    section.global(variable(ValType::I64), &ConstExpr::i64_const(0));
    section
}

fn code(original: &Original<'_>, grow: u32) -> Result<CodeSection> {
    let mut code = CodeSection::new();
    for name in &original.imports {
        code.function(&glue::instead_of_import(name, original)?);
    }
    for (body, index) in original.bodies.iter().zip(original.imports.len() as u32..) {
        code.function(&metering::metered(body, original.signature(index), grow)?);
    }
    code.function(&glue::grow()).function(&glue::run(original)?);
    Ok(code)
}
