"""What every tool and every command shares. Pure: no file, clock, environment or process."""
