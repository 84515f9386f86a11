//! Merges WebAssembly modules that fill the same memory and the same table.

use anyhow::{Result, anyhow, bail};
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, ElementSection, EntityType, FunctionSection,
    ImportSection, Module, NameMap, NameSection, TypeSection,
};
use wasmparser::{CustomSectionReader, KnownCustom, Name, Parser, Payload, TypeRef};

/// The module that does what all of these do together. They may import memories, tables and
/// globals, but no functions: chunks call each other through the table.
pub(crate) fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    for module in modules {
        merged.add(module)?;
    }
    Ok(merged.finish())
}

#[derive(Default)]
struct Merged {
    types: TypeSection,
    imports: Vec<Import>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    function_names: NameMap,
}

#[derive(PartialEq)]
struct Import {
    module: String,
    name: String,
    kind: EntityType,
}

/// Where the parts of a module are in the merged one.
#[derive(Default)]
struct Renumbering {
    first_type: u32,
    first_function: u32,
    first_element: u32,
    first_data: u32,
    memories: Vec<u32>,
    tables: Vec<u32>,
    globals: Vec<u32>,
}

impl Merged {
    fn add(&mut self, module: &[u8]) -> Result<()> {
        let mut renumbering = Renumbering {
            first_type: self.types.len(),
            first_function: self.functions.len(),
            first_element: self.elements.len(),
            first_data: self.data.len(),
            ..Renumbering::default()
        };
        for payload in Parser::new(0).parse_all(module) {
            self.add_section(payload?, &mut renumbering)?;
        }
        Ok(())
    }

    fn add_section(&mut self, payload: Payload<'_>, numbers: &mut Renumbering) -> Result<()> {
        let added = match payload {
            Payload::TypeSection(section) => numbers.parse_type_section(&mut self.types, section),
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    self.add_import(import?, numbers)?;
                }
                Ok(())
            }
            Payload::FunctionSection(section) => {
                numbers.parse_function_section(&mut self.functions, section)
            }
            Payload::ElementSection(section) => {
                numbers.parse_element_section(&mut self.elements, section)
            }
            Payload::CodeSectionEntry(body) => numbers.parse_function_body(&mut self.code, body),
            Payload::DataSection(section) => numbers.parse_data_section(&mut self.data, section),
            Payload::CustomSection(section) => return self.add_names(&section, numbers),
            // Exports are for the tools only: the chunks find each other through the table.
            Payload::Version { .. }
            | Payload::CodeSectionStart { .. }
            | Payload::DataCountSection { .. }
            | Payload::ExportSection(_)
            | Payload::End(_) => Ok(()),
            other => bail!("a chunk has a section that cannot be merged: {other:?}"),
        };
        added.map_err(|error| anyhow!("{error}"))
    }

    /// Keeps the names of functions, for `cargo xtask build --debug-names`.
    fn add_names(&mut self, custom: &CustomSectionReader<'_>, numbers: &Renumbering) -> Result<()> {
        let KnownCustom::Name(sections) = custom.as_known() else { return Ok(()) };
        for section in sections {
            let Name::Function(names) = section? else { continue };
            for named in names {
                let named = named?;
                self.function_names.append(numbers.first_function + named.index, named.name);
            }
        }
        Ok(())
    }

    fn add_import(
        &mut self,
        import: wasmparser::Import<'_>,
        numbers: &mut Renumbering,
    ) -> Result<()> {
        let kind = numbers.entity_type(import.ty).map_err(|error| anyhow!("{error}"))?;
        let import_of_ours =
            Import { module: import.module.to_owned(), name: import.name.to_owned(), kind };
        let same_kind = |other: &&Import| {
            std::mem::discriminant(&other.kind) == std::mem::discriminant(&import_of_ours.kind)
        };
        let known = self.imports.iter().filter(same_kind).position(|it| *it == import_of_ours);
        let index = known.unwrap_or_else(|| self.imports.iter().filter(same_kind).count());
        let index = u32::try_from(index)?;
        match import.ty {
            TypeRef::Memory(_) => numbers.memories.push(index),
            TypeRef::Table(_) => numbers.tables.push(index),
            TypeRef::Global(_) => numbers.globals.push(index),
            _ => bail!("a chunk imports the function {}", import.name),
        }
        if known.is_none() {
            self.imports.push(import_of_ours);
        }
        Ok(())
    }

    fn finish(self) -> Vec<u8> {
        let mut imports = ImportSection::new();
        for Import { module, name, kind } in &self.imports {
            imports.import(module, name, *kind);
        }
        let mut names = NameSection::new();
        names.functions(&self.function_names);
        let mut module = Module::new();
        module
            .section(&self.types)
            .section(&imports)
            .section(&self.functions)
            .section(&self.elements)
            .section(&DataCountSection { count: self.data.len() })
            .section(&self.code)
            .section(&self.data)
            .section(&names);
        module.finish()
    }
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn type_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.first_type + index)
    }

    fn function_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.first_function + index)
    }

    fn element_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.first_element + index)
    }

    fn data_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.first_data + index)
    }

    fn memory_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.memories[index as usize])
    }

    fn table_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.tables[index as usize])
    }

    fn global_index(&mut self, index: u32) -> Result<u32, Error<Infallible>> {
        Ok(self.globals[index as usize])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{
        ConstExpr, Elements, Function, GlobalType, MemoryType, RefType, TableType, ValType,
    };

    /// A module whose only function returns a global. It puts the function into the `slot`-th place
    /// of the table, and a byte into the memory.
    fn chunk(slot: i32, global: &str) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], [ValType::I32]);
        let memory = MemoryType {
            minimum: 1,
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2: None,
        };
        let table = TableType {
            element_type: RefType::FUNCREF,
            table64: false,
            minimum: 2,
            maximum: None,
            shared: false,
        };
        let number = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        let mut imports = ImportSection::new();
        imports.import("main", "memory", memory);
        imports.import("main", global, number);
        imports.import("main", "table", table);
        let mut functions = FunctionSection::new();
        functions.function(0);
        let mut elements = ElementSection::new();
        elements.active(None, &ConstExpr::i32_const(slot), Elements::Functions([0][..].into()));
        let mut code = CodeSection::new();
        let mut function = Function::new([]);
        function.instructions().global_get(0).end();
        code.function(&function);
        let mut data = DataSection::new();
        data.active(0, &ConstExpr::i32_const(slot), [7]);
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&functions).section(&elements);
        module.section(&code).section(&data);
        module.finish()
    }

    #[test]
    fn merged_chunks_import_everything_once_and_keep_their_functions() {
        let merged = merge(&[chunk(0, "a"), chunk(1, "b"), chunk(1, "a")]).expect("they fit");
        wasmparser::validate(&merged).expect("it is valid");
        let (mut imports, mut globals_read) = (Vec::new(), Vec::new());
        for payload in Parser::new(0).parse_all(&merged) {
            match payload.expect("it is valid") {
                Payload::ImportSection(section) => {
                    imports.extend(section.into_imports().map(|it| it.expect("as before").name));
                }
                Payload::CodeSectionEntry(body) => {
                    let mut operators = body.get_operators_reader().expect("as before");
                    globals_read.push(operators.read().expect("it reads a global"));
                }
                _ => {}
            }
        }
        assert_eq!(imports, ["memory", "a", "table", "b"]);
        let read = |global_index| wasmparser::Operator::GlobalGet { global_index };
        assert_eq!(globals_read, [read(0), read(1), read(0)]);
    }
}
