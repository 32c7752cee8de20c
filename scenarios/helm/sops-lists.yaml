description: A values file that SOPS encrypted has a list with a comment, and values that are empty or not encrypted.
example: helm-cases
repository: octo-org/shop
values: true
showInternals: true
stacks:
  - {path: cases, tool: helm, options: {release: lists, namespace: shop, chart: ./, valuesFiles: [secrets.yaml]}}
steps:
  - write: cases/objects.yaml
    text: |
      lists:
        - name: settings
          data: {host: "{{ index .Values.hosts 0 }}", port: "{{ index .Values.hosts 1 }}", empty: "{{ .Values.empty }}", plain: "{{ first .Values.plain_unencrypted }}"}
  - write: cases/secrets.yaml
    text: |
      hosts:
          - ENC[AES256_GCM,data:K8P5Ndx45SrxpuybutVtwFduxwUYnanQjk4y0PO9QzaZkxVs/hk=,iv:oeTgc1OW0Id07TyzBCFgQ01WzzQ0EcgIesUSiIPT4z0=,tag:ApgVXQXMcdu23CDcdNLONw==,type:comment]
          - ENC[AES256_GCM,data:nMZiy7sMR1NtWjUT0A0h5Bfb,iv:XTXXWJcV/faZNJC92QrS77FfKk5gPwoDr/mKB2Lhgr4=,tag:vwcKxk4ff2lzN79o3/WB+Q==,type:str]
          - ENC[AES256_GCM,data:ggXYJQk=,iv:JWsm+CuVzzW3Ox3OV2AF1/j8Wn9gKP8op1Z/uNDR2qg=,tag:yhz0zwjSYrH0f0aKIuyOXg==,type:int]
      empty: ""
      nothing: null
      plain_unencrypted:
          - shown
      sops:
          age:
              - enc: |
                  -----BEGIN AGE ENCRYPTED FILE-----
                  YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBmTjZCOU9vaWdxVHArMkxZ
                  cjNrL2hpa3psTXVPRlIzcVA0MUlXaGhjZGlRCjBRRTdtMG9WZWFRRVYvanEvR2dD
                  UWFDSXBOQkt6VEJSbktIUmdWck5XdkUKLS0tIHY1OUxlem41bkEweU52M0JuWWps
                  Ui84NWVENWF1ZjBFZVJvSU9Kbmdrb2sKgK9vq6+L+J0o4GCl4dPzDZKP03TMj13y
                  Q0fc8El1SQVhVBizdBsWssvJuznw/kz6xCo5Q92NW7xW1vY/kxJh6w==
                  -----END AGE ENCRYPTED FILE-----
                recipient: age1s0lu6e2gzmp5yn6p9dqnlkns6pf356ntwsa7ez067jt0xnpzy90qgpdgq9
          lastmodified: "2026-12-26T16:48:46Z"
          mac: ENC[AES256_GCM,data:tN+hRvSABtW8qoge2r54HjI2zLzz5uF1x4R1y+B/VsDBEczuR3txnFavRdqq98L3fPBbvAY+XaNxTDFP70xDWZUDDJbrcJl0gtxbGjX+jit/jl3ucSSS1tpXQMs9sfTsrApkqeJcDmLpkQ53y0YE5Is115S7Erujm2OwEFuun+s=,iv:Rkb2fjIXqIOuSqAUE9Kk1gdvTnDmRur9uGF3YSVIVqw=,tag:NN21Dt38M0lF5rx9ZMGNHQ==,type:str]
          unencrypted_suffix: _unencrypted
          version: 3.13.1
  - preview: recorded
    environment: {SOPS_AGE_KEY: AGE-SECRET-KEY-1UW5RU2E3ADM9JAMULZ52UN80MH8TAZ9NLHLKUFHAJZ5HPGZQD93SYZ3EEH}
