"""What helm's diff plugin prints, and what is made of it."""
