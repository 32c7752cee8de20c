name: lab
runtime: python
