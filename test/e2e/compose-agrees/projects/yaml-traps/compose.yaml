services:
  ssh:
    image: example/ssh:1.10
    ports:
      - 22:22
    environment:
      YES: yes
      NO: no
      CAPITAL: True
      OCTAL: 0777
      NOT_OCTAL: 089
      HEX: 0x1F
      VERSION: 1.10
      QUOTED: "1.10"
      WHOLE: 3.0
      LARGE: 9007199254740993
      LARGER: 123456789012345678901234567890
      MILLION: 1000000.0
      SMALL: 0.00001
      GROUPED: 1_000
      EXPONENT: 12e3
      SIGNED: +5
      TIME: 12:30:45
      TAGGED: !!str 010
      FOLDED: >
        one
        two
      KEPT: |
        one
          two
      UNICODE: "gr\u00fc\u00dfe \U0001F426"
