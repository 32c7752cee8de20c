"""The data that every tool and command shares: stacks, changes, rows, reasons. Pure: no file, clock or process."""
